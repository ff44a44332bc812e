#include "ui/window/flows/site_flow.h"

#include "core/plan/site/site_recipe.h"
#include "core/project/file/project_file.h"
#include "core/project/site/peer_site.h"
#include "core/project/suggested_settings.h"
#include "core/secrets/file_secret_store.h"
#include "core/workflow/site/site_workflows.h"
#include "ui/document/files/recent_projects.h"

#include <QFileDialog>
#include <QMenu>

namespace howdah::ui {

QString secretsFileOfSite(const QString &project, const QString &ownSecretsFile)
{
    const QFileInfo file(project);
    return ownSecretsFile.isEmpty()
               ? QString()
               : file.dir().filePath(file.completeBaseName() + u'.' + QFileInfo(ownSecretsFile).suffix());
}

SiteFlow::SiteFlow(Workspace &workspace, RecentProjects &recent, QMenu &menu, QWidget *window)
    : QObject(window), workspace_(workspace), recent_(recent), window_(window)
{
    using enum SiteRoleDialog::Action;
    const auto offer = [&](const char *command, const QString &text, const std::function<void()> &task) {
        QAction *action = actions_[QLatin1String(command)] = menu.addAction(text);
        connect(action, &QAction::triggered, this, task);
    };
    offer("site add", tr("&Add standby site…"), [this] { addStandby(); });
    offer("open", tr("&Open the other site"),
          [this] { withPeer([this](const PeerFiles &peer) { Q_EMIT otherSiteWanted(peer.path); }); });
    offer("deploy --peer", tr("&Update both sites…"),
          [this] { withPeer([this](const PeerFiles &peer) { updateBoth(peer); }); });
    menu.addSeparator();
    offer("site switch", tr("&Switch sites…"),
          [this] { withPeer([this](const PeerFiles &peer) { openRole(Switch, peer.project); }); });
    offer("site promote", tr("&Promote this site after a disaster…"), [this] { openRole(Promote); });
    offer("site withdraw", tr("&Withdraw the promotion…"), [this] { openRole(Withdraw); });
    offer("site release", tr("Re&lease this site after a cold start…"), [this] { openRole(Release); });
    offer("site rejoin", tr("&Rebuild the standby site…"),
          [this] { withPeer([this](const PeerFiles &peer) { rebuild(peer); }); });
    menu.addSeparator();
    offer("remove", tr("Re&move the other site"), [this] {
        workspace_.document.edit(tr("Remove the other site"), {}, [](Project &project) { project.peerSite = {}; });
        Q_EMIT reviewWanted();
    });
    connect(&menu, &QMenu::aboutToShow, this, &SiteFlow::updateActions);
    connect(&workspace.document, &ProjectDocument::changed, this, &SiteFlow::updateActions);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &SiteFlow::updateActions);
    connect(&workspace.deployment, &Deployment::finished, this, &SiteFlow::offerUpdate, Qt::QueuedConnection);
    updateActions();
}

QAction *SiteFlow::actionFor(const QString &command) const
{
    const auto found = actions_.find(command);
    return found == actions_.end() || !command.contains(u' ') ? nullptr : found->second;
}

void SiteFlow::updateActions()
{
    const Project &project = workspace_.document.project();
    const SiteRole role = workspace_.monitor.status().site.value_or(SiteStatus()).role;
    for (const auto &[command, action] : actions_) {
        QString obstacle;
        if (workspace_.isReadOnly() && command != u"open")
            obstacle = tr("The window is in read-only mode");
        else if (command == u"site add")
            obstacle = hasPeerSite(project)                             ? tr("This cluster already has another site")
                       : !workspace_.hasServed() || project.isForeign() ? tr("Deploy this cluster with Howdah first")
                                                                        : QString();
        else if (!hasPeerSite(project))
            obstacle = tr("This cluster has no other site");
        else if (command == u"site promote" && role == SiteRole::Primary)
            obstacle = tr("This is the primary site");
        else if ((command == u"site release" || command == u"site withdraw" || command == u"remove")
                 && role == SiteRole::Standby)
            obstacle = tr("This is the standby site");
        action->setEnabled(obstacle.isEmpty());
        action->setToolTip(obstacle);
    }
}

void SiteFlow::addStandby()
{
    auto *dialog = new AddSiteDialog(workspace_, window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &AddSiteDialog::named, this, [this](const QString &cluster) {
        const Project &primary = workspace_.document.project();
        Project standby = standbySiteTemplate(projectWithSuggestedSettings(), primary);
        standby.cluster = cluster;
        for (const Host &host : primary.hosts) {
            Host &own = standby.hosts.emplace_back();
            own.name = host.name + QStringLiteral("-b");
            own.roles = host.roles;
        }
        Q_EMIT standbyWanted(standby);
    });
    dialog->open();
}

void SiteFlow::withPeer(const std::function<void(const PeerFiles &)> &then)
{
    const auto filesOf = [this](const QString &path, const Project &project) {
        const QString secrets = secretsFileOfSite(path, workspace_.access().secretsFile);
        return PeerFiles{path, project,
                         secrets.isEmpty() ? workspace_.vault.store() : std::make_shared<FileSecretStore>(secrets)};
    };
    const PeerSite peer = workspace_.document.project().peerSite;
    const QDir folder = QFileInfo(workspace_.document.path()).dir();
    QStringList paths;
    for (const QString &name : folder.entryList({QStringLiteral("*.howdah")}, QDir::Files))
        paths << folder.absoluteFilePath(name);
    for (const RecentProject &known : recent_.all())
        paths << known.path;
    for (const QString &path : std::as_const(paths)) {
        if (const Result<Project> project = loadProject(path); project && project->id == peer.id) {
            then(filesOf(path, *project));
            return;
        }
    }
    auto *dialog = new QFileDialog(window_, tr("Choose the project of %1").arg(peer.cluster), {},
                                   tr("Howdah projects (*.howdah)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this, then, filesOf](const QString &path) {
        const Result<Project> project = loadProject(path);
        const Result<> matching =
            project ? requireMatchingSites(workspace_.document.project(), *project) : fail(project.error());
        if (matching)
            then(filesOf(path, *project));
        else
            Q_EMIT refused(matching.error());
    });
    dialog->open();
}

void SiteFlow::show(WorkflowDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
    dialog->replan();
}

void SiteFlow::openRole(SiteRoleDialog::Action action, const Project &peer)
{
    show(new SiteRoleDialog(workspace_, action, peer, window_));
}

void SiteFlow::rebuild(const PeerFiles &peer)
{
    const SiteStatus site = workspace_.monitor.status().site.value_or(SiteStatus());
    if (site.role == SiteRole::Primary && (site.isAlone || site.peerRole == SiteRole::Standby)) {
        Q_EMIT otherSiteWanted(peer.path); // it is the one to rebuild
        return;
    }
    auto *dialog = new SiteRoleDialog(workspace_, SiteRoleDialog::Action::Rejoin, peer.project, window_);
    connect(dialog, &WorkflowDialog::started, this, [this, peer](Run *run) {
        connect(run, &Run::finished, this, [this, peer, run] {
            if (!run->end() || run->end()->error)
                return;
            workspace_.recordInProject(tr("Rebuild the standby site"), [](Project &project) {
                project = withNewRepositoryPaths(project, QDateTime::currentDateTimeUtc());
            });
            updateBoth(peer);
        });
    });
    show(dialog);
}

void SiteFlow::updateBoth(const PeerFiles &peer)
{
    auto *dialog = new UpdateSitesDialog(workspace_, peer, window_);
    connect(dialog, &WorkflowDialog::started, this, [this](Run *run) {
        run->setFollowUp({tr("Review this site"), [this] { Q_EMIT reviewWanted(); }});
        connect(run, &Run::finished, this, [this, run] {
            if (!workspace_.hasServed() && run->end() && !run->end()->error)
                Q_EMIT reviewWanted();
        });
    });
    show(dialog);
}

void SiteFlow::offerUpdate()
{
    const std::shared_ptr<const ComparedPlan> deployed = workspace_.deployment.compared();
    const std::optional<DeploymentEnd> &end = workspace_.deployment.end();
    if (deployed && end && end->hasSucceeded() && workspace_.deployment.info().name == u"deploy"
        && siteFactsOf(deployed->project, deployed->facts).isReported
        && refusalOfOutdatedPeer(deployed->project, deployed->facts, deployed->inputs, {}))
        actions_.at(QStringLiteral("deploy --peer"))->trigger();
}

} // namespace howdah::ui
