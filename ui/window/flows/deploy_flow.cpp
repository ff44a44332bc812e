#include "ui/window/flows/deploy_flow.h"

#include "core/workflow/removal/remove_host_workflow.h"
#include "ui/monitor/maintenance/decommission_dialog.h"
#include "ui/monitor/maintenance/give_back_dialog.h"
#include "ui/monitor/maintenance/remove_host_dialog.h"
#include "ui/monitor/maintenance/secrets_dialogs.h"
#include "ui/monitor/maintenance/update_dialog.h"

#include <utility>

#include <QUndoStack>

namespace howdah::ui {

namespace {

DeploymentDialog *dialogFor(Maintenance task, Workspace &workspace, QWidget *window)
{
    switch (task) {
    case Maintenance::Update: return new UpdateDialog(workspace, window);
    case Maintenance::RotatePasswords: return new PasswordsDialog(workspace, window);
    case Maintenance::RenewCertificates: return new CertificatesDialog(workspace, window);
    case Maintenance::RotateAuthority: return new AuthorityDialog(workspace, window);
    case Maintenance::RemoveHost: return new RemoveHostDialog(workspace, {}, window);
    case Maintenance::Decommission: return new DecommissionDialog(workspace, window);
    case Maintenance::GiveBack: break;
    }
    return new GiveBackDialog(workspace, window);
}

/// Null unless the current or last run is the removal of a host.
const RemoveHostWorkflow *removalIn(const Deployment &deployment)
{
    const std::shared_ptr<const ComparedPlan> compared = deployment.compared();
    return compared ? dynamic_cast<const RemoveHostWorkflow *>(compared->workflow.get()) : nullptr;
}

} // namespace

DeployFlow::DeployFlow(Workspace &workspace, QWidget *window) : QObject(window), workspace_(workspace), window_(window)
{
    connect(&workspace.comparison, &Comparison::changed, this, &DeployFlow::take);
    connect(&workspace.vault, &SecretVault::statusChanged, this, &DeployFlow::goOn);
    connect(&workspace.deployment, &Deployment::finished, this, &DeployFlow::finishRemoval);
    connect(&workspace.deployment, &Deployment::finished, this, &DeployFlow::continueReplacement, Qt::QueuedConnection);
    connect(&workspace.deployment, &Deployment::finished, this, &DeployFlow::reviewNewSteps, Qt::QueuedConnection);
    connect(&workspace.deployment, &Deployment::cleared, this, [this] { task_.reset(); });
    connect(&workspace.deployment, &Deployment::started, this, [this] {
        if (workspace_.deployment.isRunning()) // not for a replay
            Q_EMIT started();
    });
}

DeployFlow::~DeployFlow()
{
    delete dialog_; // before the workspace, which the window outlives
}

void DeployFlow::setReadOnly(bool readOnly)
{
    readOnly_ = readOnly;
    if (readOnly && workspace_.deployment.isScheduled())
        workspace_.deployment.requestStop();
}

bool DeployFlow::isRefused()
{
    if (readOnly_)
        Q_EMIT refused({ErrorKind::Blocked,
                        tr("Cannot deploy in read-only mode"),
                        tr("Turn off read-only mode at the top of the window, then deploy."),
                        {}});
    return readOnly_;
}

void DeployFlow::deploy(std::shared_ptr<const ComparedPlan> compared, const Consent &consent)
{
    start(std::move(compared), consent, std::nullopt);
}

void DeployFlow::start(std::shared_ptr<const ComparedPlan> compared, const Consent &consent,
                       std::optional<Maintenance> task)
{
    if (workspace_.deployment.isRunning() || !compared || !compared->isComplete() || !compared->plan.blocked.empty())
        return;
    if (isRefused())
        return;
    agreed_ = consent;
    task_ = task;
    workspace_.deployment.start(std::move(compared), consent);
}

bool DeployFlow::mayOpenDialog()
{
    if (workspace_.deployment.isRunning()) {
        Q_EMIT started(); // leads to what runs
        return false;
    }
    return (!dialog_ || dialog_->isHidden()) && !isRefused(); // a closed one waits for its preview to end
}

void DeployFlow::show(DeploymentDialog *dialog, Maintenance task)
{
    dialog_ = dialog;
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &DeploymentDialog::agreed, this,
            [this, task](std::shared_ptr<const ComparedPlan> plan, const Consent &consent) {
                start(std::move(plan), consent, task);
            });
    OperationRun::stopWaitingInAll(workspace_);
    dialog->open();
    dialog->replan();
}

void DeployFlow::open(Maintenance task)
{
    if (mayOpenDialog())
        show(dialogFor(task, workspace_, window_), task);
}

void DeployFlow::removeHost(const RemovalOrder &order)
{
    if (mayOpenDialog())
        show(new RemoveHostDialog(workspace_, order, window_), Maintenance::RemoveHost);
}

void DeployFlow::replaceHost(const QString &host, const QString &successor)
{
    if (!workspace_.document.project().findHost(successor)->has(Role::Etcd)) {
        successors_.insert(host, successor);
        Q_EMIT reviewRequested();
        return;
    }
    // A host that runs only etcd is exchanged in one run, because a project with both of them is invalid.
    removeHost({host});
    QUndoStack *edits = workspace_.document.undoStack();
    if (!dialog_ || dialog_->isHidden()) {
        edits->undo();
        return;
    }
    connect(dialog_, &QDialog::rejected, edits, &QUndoStack::undo, Qt::SingleShotConnection);
    connect(dialog_, &DeploymentDialog::agreed, this, &DeployFlow::replacementConfirmed);
}

void DeployFlow::continueReplacement()
{
    const std::optional<DeploymentEnd> &end = workspace_.deployment.end();
    if (successors_.isEmpty() || task_ || !end || !end->hasSucceeded())
        return;
    const Project &deployed = workspace_.deployment.compared()->project;
    const Host *old = deployed.findHost(successors_.firstKey());
    const Host *successor = deployed.findHost(successors_.first());
    successors_.erase(successors_.cbegin());
    if (old != nullptr && successor != nullptr)
        removeHost({old->name, old->has(Role::Etcd) && !successor->has(Role::Etcd) ? successor->name : QString()});
    else
        continueReplacement();
}

/// What is left after that is the verification, which a plain deployment repeats.
void DeployFlow::finishRemoval()
{
    const RemoveHostWorkflow *removal = removalIn(workspace_.deployment);
    if (removal == nullptr || !removal->isRemoved())
        return;
    task_.reset();
    const Result<Project> after = projectAfter(workspace_.document.project(), removal->order());
    if (!after) {
        Q_EMIT refused(after.error());
        return;
    }
    workspace_.document.edit(tr("Remove host %1").arg(removal->order().host), {},
                             [&](Project &project) { project = *after; });
    Q_EMIT hostRemoved();
}

void DeployFlow::resume()
{
    if (workspace_.deployment.isRunning() || workspace_.comparison.isRunning() || found_)
        return;
    if (const RemoveHostWorkflow *removal = removalIn(workspace_.deployment); removal != nullptr && task_) {
        removeHost(removal->order());
        return;
    }
    // New secrets are stored before the first step. From then on a deployment completes their rotation; before that it would do nothing.
    const std::optional<DeploymentEnd> &end = workspace_.deployment.end();
    if (task_
        && (task_ == Maintenance::Update || task_ == Maintenance::GiveBack || task_ == Maintenance::Decommission || !end
            || !end->run)) {
        open(*task_);
        return;
    }
    if (end && !end->run && end->error && end->error->code == u"plan-changed") {
        reviewNewSteps();
        return;
    }
    if (isRefused())
        return;
    resuming_ = true;
    workspace_.compare();
}

/// The run has changed nothing, because its plan had steps that the user had not seen.
void DeployFlow::reviewNewSteps()
{
    const std::optional<DeploymentEnd> &end = workspace_.deployment.end();
    if (!end || end->run || !end->error || end->error->code != u"plan-changed")
        return;
    if (task_) {
        resume(); // opens its dialog
        return;
    }
    workspace_.compare();
    Q_EMIT reviewNeeded();
}

void DeployFlow::take()
{
    const std::shared_ptr<const ComparedPlan> latest = workspace_.comparison.latest();
    if (std::exchange(resuming_, false) || !latest)
        found_ = latest;
    goOn();
}

void DeployFlow::goOn()
{
    if (!found_ || workspace_.vault.status() == SecretVault::Status::Busy)
        return;
    const std::shared_ptr<const ComparedPlan> compared = std::exchange(found_, nullptr);
    const std::shared_ptr<const ComparedPlan> reviewed = workspace_.deployment.compared();
    const bool same = reviewed && reviewed->project == compared->project;
    const bool agreed = agreed_.covers(compared->plan.losses()).has_value();
    const bool stored =
        workspace_.vault.status() == SecretVault::Status::Open && workspace_.vault.agreesWith(compared->inputs.secrets);
    if (!same || !compared->isComplete() || !compared->plan.blocked.empty() || !agreed || !stored)
        Q_EMIT reviewNeeded();
    else
        deploy(compared, agreed_);
}

} // namespace howdah::ui
