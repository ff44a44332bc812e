#include "ui/window/flows/deploy_flow.h"

#include "ui/wizard/review/update_dialog.h"

#include <utility>

namespace howdah::ui {

DeployFlow::DeployFlow(Workspace &workspace, QWidget *window) : QObject(window), workspace_(workspace), window_(window)
{
    connect(&workspace.comparison, &Comparison::changed, this, &DeployFlow::take);
    connect(&workspace.vault, &SecretVault::statusChanged, this, &DeployFlow::goOn);
}

DeployFlow::~DeployFlow()
{
    delete updateDialog_; // before the workspace, which the window outlives
}

bool DeployFlow::isRefused()
{
    if (readOnly_)
        Q_EMIT refused({ErrorKind::Blocked,
                        tr("Read-only is on, so nothing was deployed"),
                        tr("Switch it off at the top of the window, then deploy."),
                        {}});
    return readOnly_;
}

void DeployFlow::deploy(std::shared_ptr<const ComparedPlan> compared, const Consent &consent)
{
    if (workspace_.deployment.isRunning() || !compared || !compared->isComplete() || !compared->plan.blocked.empty())
        return;
    if (isRefused())
        return;
    agreed_ = consent;
    workspace_.deployment.start(std::move(compared), consent);
    Q_EMIT started();
}

void DeployFlow::update()
{
    if (workspace_.deployment.isRunning()) {
        Q_EMIT started(); // leads to what runs
        return;
    }
    if (updateDialog_ || isRefused())
        return;
    auto *dialog = new UpdateDialog(workspace_, window_);
    updateDialog_ = dialog;
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &UpdateDialog::due, this,
            [this](std::shared_ptr<const ComparedPlan> compared) { deploy(std::move(compared), {}); });
    dialog->open();
    dialog->ask();
}

void DeployFlow::resume()
{
    if (workspace_.deployment.isUpdate()) {
        update();
        return;
    }
    if (workspace_.deployment.isRunning() || workspace_.comparison.isRunning() || found_)
        return;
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
    if (!same || !compared->isComplete() || !compared->plan.blocked.empty() || !agreed || !stored) {
        Q_EMIT reviewNeeded();
        return;
    }
    if (isRefused())
        return;
    workspace_.deployment.start(compared, agreed_);
    Q_EMIT started();
}

} // namespace howdah::ui
