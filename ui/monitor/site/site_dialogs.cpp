#include "ui/monitor/site/site_dialogs.h"

#include "core/project/file/project_file.h"
#include "core/project/site/peer_site.h"
#include "core/project/validation.h"
#include "core/record/local_origin.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "core/workflow/site/site_workflows.h"
#include "ui/document/secrets/vault_card.h"
#include "ui/document/tasks.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace howdah::ui {

namespace {

constexpr QLatin1String sitePage("standby-site.md");

} // namespace

AddSiteDialog::AddSiteDialog(Workspace &workspace, QWidget *parent)
    : OperationFrame(
        workspace,
        {tr("Add standby site"), sitePage, tr("&Enter its hosts"),
         tr("A standby site is a second cluster that follows %1 and serves reads. It gets the settings and passwords "
            "of "
            "%1, and opens in a new window, where you enter its hosts and disks. No host is changed before you deploy.")
             .arg(workspace.document.project().cluster)},
        parent),
      cluster_(new QLineEdit(workspace.document.project().cluster.left(32) + QStringLiteral("-standby")))
{
    inputs()->addRow(tr("Cluster &name"), cluster_);
    inputs()->addRow(new VaultCard(workspace.vault, workspace.document.project().cluster));
    connect(cluster_, &QLineEdit::textChanged, this, &AddSiteDialog::refresh);
    connect(&workspace.vault, &SecretVault::statusChanged, this, &AddSiteDialog::refresh);
    refresh();
}

QString AddSiteDialog::path() const
{
    return QFileInfo(workspace().document.path()).dir().absoluteFilePath(cluster_->text() + QStringLiteral(".howdah"));
}

Result<SiteFiles> AddSiteDialog::standby() const
{
    return newStandbySite(cluster_->text(), {workspace().document.project(), workspace().vault.secrets()},
                          workspace().monitor.facts());
}

void AddSiteDialog::refresh()
{
    const QString &primary = workspace().document.project().cluster;
    const Result<SiteFiles> files = standby();
    OperationPreview preview{OperationForecast{windowTitle(), {}, 1}};
    preview.forecast->warn(standbySiteCosts(primary));
    preview.facts.push_back({tr("Project file"), path()});
    if (!workspace().vault.passphrase().isEmpty())
        preview.facts.push_back({tr("Secrets"), tr("Its encrypted file gets the passphrase of %1").arg(primary)});
    if (!files)
        preview.refusal = files.error();
    if (workspace().vault.status() != SecretVault::Status::Open)
        preview.obstacle = tr("The secrets of %1 are needed.").arg(primary);
    else if (QFileInfo::exists(path()))
        preview.obstacle = tr("%1 already exists. Choose another name.").arg(QFileInfo(path()).fileName());
    for (const Finding &finding : files ? validate(files->project) : std::vector<Finding>()) {
        if (finding.field == u"cluster" || finding.field == u"peer_site.cluster")
            preview.obstacle = withTaskNames(finding.hint);
        else if (finding.field == u"peer_site.backup.type")
            preview.refusal =
                howdah::refusal("no-repository", tr("cluster %1 has no backup repository").arg(primary), finding.hint);
    }
    showPreview(preview);
}

void AddSiteDialog::confirmed(const Consent &)
{
    const Result<SiteFiles> files = standby();
    if (const Result<> saved = files ? saveProject(files->project, path()) : fail(files.error()); !saved) {
        showPreview({.refusal = saved.error()});
        return;
    }
    accept();
    Q_EMIT created(path(), *files);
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

OperationFrame::Texts UpdateSitesDialog::textsOf(const QString &own, const QString &peer, bool isFirstStep)
{
    if (isFirstStep)
        return {
            tr("Update the primary site"), sitePage, tr("&Update %1, then deploy %2").arg(peer, own),
            tr("%1 must admit the hosts of %2 before they can copy its data. “What will happen” lists the steps on %1.")
                .arg(peer, own)};
    return {tr("Update both sites"), sitePage, tr("&Deploy %1").arg(peer),
            tr("Each project gets the other site’s hosts, CA and repositories, and the standby gets the users and "
               "passwords of the primary site. This deploys the other site; deploy this one from Review.")};
}

UpdateSitesDialog::UpdateSitesDialog(Workspace &workspace, PeerFiles peer, bool isFirstStep, QWidget *parent)
    : DeploymentDialog(workspace, textsOf(workspace.document.project().cluster, peer.project.cluster, isFirstStep),
                       tr("%1 is up to date").arg(peer.project.cluster), parent),
      peer_(std::move(peer)),
      isFirstStep_(isFirstStep)
{
    if (isFirstStep)
        setWindowTitle(tr("Update the primary site") + QStringLiteral(": ") + peer_.project.cluster);
    peerVault_.setStore(peer_.store);
    inputs()->addRow(new VaultCard(workspace.vault, workspace.document.project().cluster));
    inputs()->addRow(new VaultCard(peerVault_, peer_.project.cluster));
    connect(&peerVault_, &SecretVault::statusChanged, this, &UpdateSitesDialog::replan, Qt::QueuedConnection);
}

std::shared_ptr<Workflow> UpdateSitesDialog::makeWorkflow() const
{
    return std::make_shared<DeployWorkflow>(peer_.store);
}

void UpdateSitesDialog::replan()
{
    const SecretVault &vault = workspace().vault;
    if (!isVisible() || linking_.isRunning() || vault.status() != SecretVault::Status::Open)
        return;
    if (peerVault_.status() == SecretVault::Status::Closed) {
        peerVault_.open(peer_.project.id);
        peerVault_.offerPassphrase(peer_.passphrase.isEmpty() ? vault.passphrase() : peer_.passphrase);
    }
    if (peerVault_.status() != SecretVault::Status::Open) {
        refresh();
        return;
    }
    error_.reset();
    const SiteFiles own{workspace().document.project(), workspace().completedSecrets()};
    const ClusterSession::Options access{workspace().access().connect, workspace().access().knownHostsFile};
    linking_.start(
        [own, peer = peer_, access](const std::stop_token &stop) {
            return linkWithPeerFile(own, peer.path, *peer.store, access, stop);
        },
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
    if (linked->own.project != workspace().document.project()) {
        workspace().recordInProject(windowTitle(), [&](Project &own) { own = linked->own.project; });
        if (isFirstStep_) // the reviewed plan of this site is outdated now
            actionButton()->setText(
                tr("&Update %1, then review %2 again").arg(peer_.project.cluster, linked->own.project.cluster));
    }
    if (const Secrets &secrets = linked->own.secrets; secrets != workspace().vault.secrets())
        workspace().vault.rewrite([secrets](Secrets stored) -> Result<Secrets> {
            stored.removeIf([](const Secrets::iterator &old) { return old.key().startsWith(secret_name::peerPrefix); });
            stored.insert(secrets);
            return stored;
        });
}

Result<> UpdateSitesDialog::savePeer()
{
    Result<> saved = loadProject(peer_.path) == peer_.project ? Result<>() : saveProject(peer_.project, peer_.path);
    if (saved)
        Q_EMIT peerSaved();
    return saved;
}

void UpdateSitesDialog::planned(ComparedPlan plan)
{
    const bool isUpToDate = plan.isComplete() && plan.plan.isEmpty() && plan.plan.blocked.empty();
    setPlan(std::move(plan));
    if (const Result<> saved = isUpToDate ? savePeer() : Result<>(); !saved) {
        error_ = saved.error();
    } else if (isUpToDate && isFirstStep_) {
        accept();
        Q_EMIT updating(nullptr);
    }
}

void UpdateSitesDialog::describe(OperationPreview &preview)
{
    DeploymentDialog::describe(preview);
    if (linking_.isRunning())
        preview.status = tr("Querying both sites…");
    else if (peerVault_.status() == SecretVault::Status::Busy)
        preview.status = tr("Reading the secrets of %1…").arg(peer_.project.cluster);
    if (error_)
        preview.refusal = error_;
}

Run *UpdateSitesDialog::start(ComparedPlan plan, const Consent &consent)
{
    plan.forecast.title = tr("Deployment of %1").arg(peer_.project.cluster);
    if (const Result<> saved = savePeer(); !saved) {
        Q_EMIT failed(saved.error());
        return nullptr;
    }
    Run *run = &OperationRun::launch(workspace(), std::move(plan), consent);
    Q_EMIT updating(run);
    return isFirstStep_ ? nullptr : run; // the wizard stays on the screen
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
