#include "ui/window/flows/deploy_flow.h"

#include "ui/wizard/review/dialogs/give_back_dialog.h"
#include "ui/wizard/review/dialogs/secrets_dialogs.h"
#include "ui/wizard/review/dialogs/update_dialog.h"

#include <utility>

namespace howdah::ui {

namespace {

DeploymentDialog *dialogFor(Maintenance task, Workspace &workspace, QWidget *window)
{
    switch (task) {
    case Maintenance::Update: return new UpdateDialog(workspace, window);
    case Maintenance::RotatePasswords: return new PasswordsDialog(workspace, window);
    case Maintenance::RenewCertificates: return new CertificatesDialog(workspace, window);
    case Maintenance::RotateAuthority: return new AuthorityDialog(workspace, window);
    case Maintenance::GiveBack: break;
    }
    return new GiveBackDialog(workspace, window);
}

} // namespace

DeployFlow::DeployFlow(Workspace &workspace, QWidget *window) : QObject(window), workspace_(workspace), window_(window)
{
    connect(&workspace.comparison, &Comparison::changed, this, &DeployFlow::take);
    connect(&workspace.vault, &SecretVault::statusChanged, this, &DeployFlow::goOn);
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

void DeployFlow::open(Maintenance task)
{
    if (workspace_.deployment.isRunning()) {
        Q_EMIT started(); // leads to what runs
        return;
    }
    if (dialog_ || isRefused())
        return;
    dialog_ = dialogFor(task, workspace_, window_);
    dialog_->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog_, &DeploymentDialog::agreed, this,
            [this, task](std::shared_ptr<const ComparedPlan> plan) { start(std::move(plan), {}, task); });
    dialog_->open();
    if (task != Maintenance::RotatePasswords) // there the user chooses the secrets first
        dialog_->preview(dialog_->makeWorkflow());
}

void DeployFlow::resume()
{
    if (workspace_.deployment.isRunning() || workspace_.comparison.isRunning() || found_)
        return;
    // New secrets are stored before the first step. From then on a deployment completes their rotation; before that it would do nothing.
    const std::optional<DeploymentEnd> &end = workspace_.deployment.end();
    if (task_ && (task_ == Maintenance::Update || task_ == Maintenance::GiveBack || !end || !end->run)) {
        open(*task_);
        return;
    }
    if (isRefused())
        return;
    resuming_ = true;
    workspace_.compare();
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
