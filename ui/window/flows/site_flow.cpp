#include "ui/window/flows/site_flow.h"

#include "core/plan/site/site_recipe.h"
#include "core/project/file/project_file.h"
#include "core/project/site/peer_site.h"
#include "core/secrets/chosen_secret_store.h"
#include "core/secrets/file_secret_store.h"
#include "core/workflow/site/site_workflows.h"
#include "ui/document/files/recent_projects.h"
#include "ui/window/flows/standby_guide.h"

#include <QApplication>
#include <QFileDialog>
#include <QMenu>

#include <algorithm>

namespace howdah::ui {

SiteFlow::SiteFlow(Workspace &workspace, RecentProjects &recent, QMenu &menu, QAction &add, QWidget *window)
    : QObject(window),
      workspace_(workspace),
      recent_(recent),
      window_(window),
      guide_(new StandbyGuide(workspace, window))
{
    using enum SiteRoleDialog::Action;
    const auto offer = [&](TaskId id, const QString &text, const std::function<void()> &task) {
        QAction *action = actions_[id] = menu.addAction(text);
        connect(action, &QAction::triggered, this, task);
    };
    actions_[TaskId::SiteAdd] = &add;
    connect(&add, &QAction::triggered, this, &SiteFlow::addStandby);
    const auto showMenu = [&menu, &workspace] {
        menu.menuAction()->setVisible(hasPeerSite(workspace.document.project()));
    };
    connect(&workspace.document, &ProjectDocument::changed, this, showMenu);
    showMenu();
    offer(TaskId::None, tr("&Open the other site"),
          [this] { withPeer([this](const PeerFiles &peer) { openSite(peer.path); }); });
    offer(TaskId::DeployBothSites, tr("&Update both sites…"),
          [this] { withPeer([this](const PeerFiles &peer) { updateBoth(peer); }); });
    menu.addSeparator();
    offer(TaskId::SiteSwitch, tr("&Switch sites…"),
          [this] { withPeer([this](const PeerFiles &peer) { openRole(Switch, peer.project); }); });
    offer(TaskId::SitePromote, tr("&Promote this site after a disaster…"), [this] { openRole(Promote); });
    offer(TaskId::SiteWithdraw, tr("&Withdraw the promotion…"), [this] { openRole(Withdraw); });
    offer(TaskId::SiteRelease, tr("Re&lease this site after a cold start…"), [this] { openRole(Release); });
    offer(TaskId::SiteRejoin, tr("&Rebuild the standby site…"),
          [this] { withPeer([this](const PeerFiles &peer) { rebuild(peer); }); });
    menu.addSeparator();
    offer(TaskId::Remove, tr("Re&move the other site"), [this] {
        workspace_.document.edit(tr("Remove the other site"), {}, [](Project &project) { project.peerSite = {}; });
        Q_EMIT reviewWanted();
    });
    connect(&menu, &QMenu::aboutToShow, this, &SiteFlow::updateActions);
    connect(&workspace.document, &ProjectDocument::changed, this, &SiteFlow::updateActions);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &SiteFlow::updateActions);
    connect(&workspace.deployment, &Deployment::finished, this, &SiteFlow::offerUpdate, Qt::QueuedConnection);
    connect(&workspace, &Workspace::wasReset, this, [this] {
        if (const SiteFlow *other = flowOf(workspace_.document.project().peerSite.id))
            workspace_.vault.offerPassphrase(other->workspace_.vault.passphrase());
    });
    connect(guide_, &StandbyGuide::standbyWanted, this, &SiteFlow::openSite);
    connect(guide_, &StandbyGuide::reviewWanted, this, &SiteFlow::reviewWanted);
    updateActions();
}

void SiteFlow::updateActions()
{
    const Project &project = workspace_.document.project();
    const SiteRole role = workspace_.monitor.status().site.value_or(SiteStatus()).role;
    for (const auto &[id, action] : actions_) {
        QString obstacle;
        if (workspace_.isReadOnly() && id != TaskId::None)
            obstacle = tr("The window is in read-only mode");
        else if (id == TaskId::SiteAdd)
            obstacle = hasPeerSite(project)                             ? tr("This cluster already has another site")
                       : !workspace_.hasServed() || project.isForeign() ? tr("Deploy this cluster with Howdah first")
                                                                        : QString();
        else if (!hasPeerSite(project))
            obstacle = tr("This cluster has no other site");
        else if (id == TaskId::SitePromote && role == SiteRole::Primary)
            obstacle = tr("This is the primary site");
        else if ((id == TaskId::SiteRelease || id == TaskId::SiteWithdraw || id == TaskId::Remove)
                 && role == SiteRole::Standby)
            obstacle = tr("This is the standby site");
        action->setEnabled(obstacle.isEmpty());
        action->setToolTip(obstacle);
    }
    actions_[TaskId::SiteAdd]->setVisible(!hasPeerSite(project) && !project.isForeign());
}

void SiteFlow::addStandby()
{
    if (workspace_.document.path().isEmpty()) {
        Q_EMIT refused(
            {ErrorKind::Usage, tr("This project has no file yet"), tr("Save it, then add the standby site."), {}});
        return;
    }
    auto *dialog = new AddSiteDialog(workspace_, window_);
    connect(dialog, &AddSiteDialog::created, this, [this](const QString &path, const SiteFiles &standby) {
        guide_->rememberStandby(path);
        openSite(path);
        if (SiteFlow *other = flowOf(standby.project.id))
            other->workspace_.vault.set(standby.secrets);
    });
    dialog->open();
}

SiteFlow *SiteFlow::flowOf(const QString &projectId)
{
    for (const QWidget *window : QApplication::topLevelWidgets()) {
        auto *flow = window->findChild<SiteFlow *>({}, Qt::FindDirectChildrenOnly);
        if (flow != nullptr && !projectId.isEmpty() && flow->workspace_.document.project().id == projectId)
            return flow;
    }
    return nullptr;
}

QString SiteFlow::secretsFileOf(const QString &path) const
{
    const QString &own = workspace_.access().secretsFile;
    const QFileInfo file(path);
    return own.isEmpty() ? QString() : file.dir().filePath(file.completeBaseName() + u'.' + QFileInfo(own).suffix());
}

void SiteFlow::openSite(const QString &path)
{
    const Result<Project> project = loadProject(path, Purpose::Tend);
    if (const SiteFlow *other = project ? flowOf(project->id) : nullptr) {
        other->window_->raise();
        other->window_->activateWindow();
    } else {
        Q_EMIT windowWanted(path, secretsFileOf(path));
    }
}

void SiteFlow::withPeer(const std::function<void(const PeerFiles &)> &then)
{
    const auto filesOf = [this](const QString &path, const Project &project) {
        const SiteFlow *other = flowOf(project.id);
        const QString secrets = other == nullptr ? secretsFileOf(path) : other->workspace_.access().secretsFile;
        return PeerFiles{path, project,
                         secrets.isEmpty() ? makeSecretStore() : std::make_shared<FileSecretStore>(secrets),
                         other == nullptr ? Secret() : other->workspace_.vault.passphrase()};
    };
    const PeerSite peer = workspace_.document.project().peerSite;
    const QDir folder = QFileInfo(workspace_.document.path()).dir();
    QStringList paths;
    if (const SiteFlow *other = flowOf(peer.id))
        paths << other->workspace_.document.path();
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
        openSite(peer.path); // it is the one to rebuild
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

UpdateSitesDialog *SiteFlow::updateDialog(const PeerFiles &peer, bool isFirstStep)
{
    auto *dialog = new UpdateSitesDialog(workspace_, peer, isFirstStep, window_);
    connect(dialog, &UpdateSitesDialog::failed, this, &SiteFlow::refused);
    connect(dialog, &UpdateSitesDialog::peerSaved, this, [id = peer.project.id, path = peer.path] {
        SiteFlow *other = flowOf(id);
        if (other == nullptr)
            return;
        // A window with unsaved changes asks what to do about the file.
        ProjectDocument &document = other->workspace_.document;
        if (const Result<Project> saved = loadProject(path);
            saved && document.path() == path && !document.isModified() && *saved != document.project())
            document.reset(*saved, path);
        if (ClusterMonitor &monitor = other->workspace_.monitor; monitor.isWatching() && !document.isModified())
            monitor.start(document.project());
        other->workspace_.vault.open(id);
    });
    return dialog;
}

bool SiteFlow::updatePrimaryFirst(const ComparedPlan &compared, const Consent &consent)
{
    const auto checksPrimary = [](const howdah::Step &step) { return step.id.endsWith(u"/site-check"); };
    if (workspace_.hasServed() || workspace_.isReadOnly() || std::ranges::none_of(compared.plan.steps, checksPrimary))
        return false;
    if (guide_->isUpdatingPrimary())
        return true;
    withPeer([this, reviewed = compared.project, consent](const PeerFiles &peer) {
        UpdateSitesDialog *dialog = updateDialog(peer, true);
        connect(dialog, &UpdateSitesDialog::updating, this,
                [this, reviewed, consent](Run *run) { guide_->deployAfter(run, reviewed, consent); });
        show(dialog);
    });
    return true;
}

void SiteFlow::updateBoth(const PeerFiles &peer)
{
    UpdateSitesDialog *dialog = updateDialog(peer, false);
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
        actionFor(TaskId::DeployBothSites)->trigger();
}

} // namespace howdah::ui
