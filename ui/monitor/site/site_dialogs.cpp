#include "ui/monitor/site/site_dialogs.h"

#include "core/plan/rotation.h"
#include "core/project/file/project_file.h"
#include "core/project/site/peer_site.h"
#include "core/project/validation.h"
#include "core/record/local_origin.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "core/workflow/site/site_workflows.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr QLatin1String sitePage("standby-site.md");

/// Saves the other site's files.
Result<LinkedSites> linkWithPeerFiles(const SiteFiles &own, const PeerFiles &peer, ClusterSession::Options access,
                                      const std::stop_token &stop)
{
    const Result<Project> project = loadProject(peer.path);
    const Result<> matching = project ? requireMatchingSites(own.project, *project) : fail(project.error());
    const Result<Secrets> secrets = matching ? peer.store->load(project->id) : fail(matching.error());
    if (!secrets)
        return fail(secrets.error());
    access.peer = *project;
    ClusterSession session(own.project, access);
    const Result<Survey> found = surveySites(session, stop);
    const bool isRotating = std::ranges::any_of(own.secrets.keys(), isReplacedValue);
    Result<LinkedSites> linked =
        found ? linkSites(own, {*project, *secrets}, found->facts, isRotating) : fail(found.error());
    if (!linked)
        return linked;
    Result<> saved =
        linked->peer.secrets == *secrets ? Result<>() : peer.store->store(project->id, linked->peer.secrets);
    if (saved && linked->peer.project != *project)
        saved = saveProject(linked->peer.project, peer.path);
    return saved ? linked : fail(saved.error());
}

} // namespace

AddSiteDialog::AddSiteDialog(Workspace &workspace, QWidget *parent)
    : OperationFrame(
        workspace,
        {tr("Add standby site"), sitePage, tr("&Enter its hosts"),
         tr("A standby site is a second cluster that follows this one and serves reads. Its project opens in "
            "a new window, where you enter its hosts, its disks and a backup repository.")},
        parent),
      cluster_(new QLineEdit(workspace.document.project().cluster.left(32) + QStringLiteral("-standby")))
{
    inputs()->addRow(tr("Cluster &name"), cluster_);
    connect(cluster_, &QLineEdit::textChanged, this, &AddSiteDialog::refresh);
    refresh();
}

void AddSiteDialog::refresh()
{
    const Project &primary = workspace().document.project();
    Project standby = standbySiteTemplate(newProject(), primary);
    standby.cluster = cluster_->text();
    OperationPreview preview{OperationForecast{windowTitle(), {}, 1}};
    preview.forecast->warn(standbySiteCosts(primary.cluster));
    for (const Finding &finding : validate(standby)) {
        if (finding.field == u"cluster" || finding.field == u"peer_site.cluster")
            preview.obstacle = finding.hint;
        else if (finding.field == u"peer_site.backup.type")
            preview.refusal = howdah::refusal(
                "no-repository", tr("cluster %1 has no backup repository").arg(primary.cluster), finding.hint);
    }
    showPreview(preview);
}

void AddSiteDialog::confirmed(const Consent &)
{
    Q_EMIT named(cluster_->text());
    accept();
}

OperationFrame::Texts SiteRoleDialog::textsOf(Action action)
{
    switch (action) {
    case Action::Switch: return {tr("Switch sites"), sitePage, tr("&Switch sites")};
    case Action::Promote: return {tr("Promote this site"), sitePage, tr("&Promote")};
    case Action::Withdraw: return {tr("Withdraw the promotion"), sitePage, tr("&Withdraw")};
    case Action::Release: return {tr("Release this site"), sitePage, tr("&Release")};
    case Action::Rejoin: break;
    }
    return {tr("Rebuild the standby site"), sitePage, tr("&Rebuild")};
}

SiteRoleDialog::SiteRoleDialog(Workspace &workspace, Action action, Project peer, QWidget *parent)
    : WorkflowDialog(workspace, textsOf(action), Source::Hosts, parent), action_(action), peer_(std::move(peer))
{
    if (action == Action::Switch) {
        primary_ = new QComboBox;
        primary_->addItems({peer_.cluster, project().cluster});
        const SiteStatus site = workspace.monitor.status().site.value_or(SiteStatus());
        // An interrupted switch keeps its direction.
        const bool isLeaving =
            !site.switchLeader.isEmpty() || (site.role != SiteRole::Standby && !site.conditions.contains(u"switching"));
        primary_->setCurrentIndex(isLeaving ? 0 : 1);
        inputs()->addRow(tr("New pri&mary site"), primary_);
        connect(primary_, &QComboBox::currentIndexChanged, this, &SiteRoleDialog::replan);
    } else if (action == Action::Rejoin) {
        overwrite_ = new QCheckBox(tr("&Delete this site’s data instead of keeping it"));
        inputs()->addRow(overwrite_);
        connect(overwrite_, &QCheckBox::toggled, this, &SiteRoleDialog::replan);
    }
}

void SiteRoleDialog::replan()
{
    switch (action_) {
    case Action::Switch: preview(std::make_shared<SiteSwitchWorkflow>(peer_, primary_->currentText())); break;
    case Action::Promote: preview(std::make_shared<SitePromoteWorkflow>()); break;
    case Action::Withdraw: preview(std::make_shared<SiteWithdrawWorkflow>()); break;
    case Action::Release: preview(std::make_shared<SiteReleaseWorkflow>()); break;
    case Action::Rejoin: preview(std::make_shared<SiteRejoinWorkflow>(peer_, overwrite_->isChecked())); break;
    }
}

UpdateSitesDialog::UpdateSitesDialog(Workspace &workspace, PeerFiles peer, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Update both sites"), sitePage, tr("&Deploy %1").arg(peer.project.cluster),
                        tr("Each project gets the other site’s hosts, CA and repositories, and the standby gets the "
                           "users and passwords of the primary site. This deploys the other site; deploy this one from "
                           "Review.")},
                       tr("%1 is up to date").arg(peer.project.cluster), parent),
      peer_(std::move(peer))
{}

std::shared_ptr<Workflow> UpdateSitesDialog::makeWorkflow() const
{
    return std::make_shared<DeployWorkflow>(peer_.store);
}

void UpdateSitesDialog::replan()
{
    if (linking_.isRunning() || workspace().vault.status() != SecretVault::Status::Open)
        return;
    error_.reset();
    const SiteFiles own{workspace().document.project(), workspace().completedSecrets()};
    const ClusterSession::Options access{workspace().access().connect, workspace().access().knownHostsFile};
    linking_.start(
        [own, peer = peer_, access](const std::stop_token &stop) { return linkWithPeerFiles(own, peer, access, stop); },
        [this](const Result<LinkedSites> &linked) { applyLink(linked); });
    setPlan(std::nullopt);
}

void UpdateSitesDialog::applyLink(const Result<LinkedSites> &linked)
{
    if (!linked) {
        error_ = linked.error();
        refresh();
        return;
    }
    peer_.project = linked->peer.project;
    preview(makeWorkflow()); // first, or the vault's next signal would link again
    if (linked->own.project != workspace().document.project())
        workspace().recordInProject(windowTitle(), [&](Project &own) { own = linked->own.project; });
    if (const Secrets &secrets = linked->own.secrets; secrets != workspace().vault.secrets())
        workspace().vault.rewrite([secrets](Secrets stored) -> Result<Secrets> {
            stored.removeIf([](const Secrets::iterator &old) { return old.key().startsWith(secret_name::peerPrefix); });
            stored.insert(secrets);
            return stored;
        });
}

void UpdateSitesDialog::describe(OperationPreview &preview)
{
    DeploymentDialog::describe(preview);
    if (linking_.isRunning())
        preview.status = tr("Querying both sites…");
    if (error_)
        preview.refusal = error_;
}

Run *UpdateSitesDialog::start(ComparedPlan plan, const Consent &consent)
{
    plan.forecast.title = tr("Deployment of %1").arg(peer_.project.cluster);
    return &OperationRun::launch(workspace(), std::move(plan), consent);
}

std::function<Result<PlanInputs>()> UpdateSitesDialog::planInputs() const
{
    return [peer = peer_]() -> Result<PlanInputs> {
        const Result<Secrets> stored = peer.store->load(peer.project.id);
        Result<PlanInputs> inputs = stored ? readPlanInputs(peer.project, *stored) : fail(stored.error());
        if (inputs)
            inputs->origin = originOf(peer.project.id, peer.path);
        return inputs;
    };
}

} // namespace howdah::ui
