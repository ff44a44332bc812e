#include "ui/monitor/operations/workflow_dialog.h"

#include "core/workflow/runner.h"
#include "ui/document/sentence.h"
#include "ui/monitor/close_behind.h"
#include "ui/monitor/operations/plan_dialog.h"

#include <QPushButton>

#include <utility>

namespace howdah::ui {

namespace {

std::optional<Error> refusalOfPlan(const ComparedPlan &plan)
{
    if (plan.error)
        return plan.error;
    if (plan.forecast.refused || plan.plan.blocked.empty())
        return plan.forecast.refused;
    return plan.plan.blocked.front();
}

} // namespace

WorkflowDialog::WorkflowDialog(Workspace &workspace, const Texts &texts, Source source, QWidget *parent)
    : OperationFrame(workspace, texts, parent), commands_(addButton(tr("S&how commands…")))
{
    commands_->setEnabled(false);
    connect(commands_, &QPushButton::clicked, this, [this] {
        if (!plan_)
            return;
        auto *dialog =
            new PlanDialog(*plan_, plan_->workflow && plan_->workflow->info(plan_->project).isDeployment, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    pause_.setSingleShot(true);
    pause_.setInterval(std::chrono::milliseconds(600));
    connect(&pause_, &QTimer::timeout, this, &WorkflowDialog::replan);
    if (source == Source::Hosts) {
        reserveHeight();
        connect(addButton(tr("Refresh")), &QPushButton::clicked, this, &WorkflowDialog::replan);
    }
    connect(&workspace.monitor, &ClusterMonitor::changed, this, [this, source] {
        if (source == Source::Monitor && isVisible())
            replan();
    });
}

std::function<Result<PlanInputs>()> WorkflowDialog::planInputs() const
{
    return [secrets = workspace().vault.secrets()] { return PlanInputs{secrets, {}, {}}; };
}

void WorkflowDialog::replanSoon()
{
    setPlan(std::nullopt);
    pause_.start();
}

void WorkflowDialog::preview(const std::shared_ptr<Workflow> &workflow)
{
    setPlan(std::nullopt);
    next_ = workflow;
    planNext();
    refresh();
}

void WorkflowDialog::planNext()
{
    if (!next_ || planning_.isRunning())
        return;
    const auto notify = [this](const QString & /*host*/, const QString &text) {
        handOver(this, [this, text] {
            notice_ = text;
            refresh();
        });
    };
    const ClusterSession::Options access{.connect = workspace().access().connect,
                                         .knownHostsFile = workspace().access().knownHostsFile,
                                         .notify = notify,
                                         .peer = next_->peerSite()};
    isWanted_ = true;
    notice_.clear();
    planning_.start(
        [workflow = std::exchange(next_, nullptr), access, planned = project(),
         read = planInputs()](const std::stop_token &stop) {
            ClusterSession session(planned, access);
            Result<Prepared> prepared = prepareWorkflow(*workflow, session, {.inputs = read}, stop);
            if (prepared)
                return ComparedPlan{std::move(*prepared), workflow, session.transports()};
            ComparedPlan failed;
            failed.error = prepared.error();
            return failed;
        },
        [this](ComparedPlan result) {
            if (isWanted_)
                planned(std::move(result));
            planNext();
            refresh();
        });
}

void WorkflowDialog::setPlan(std::optional<ComparedPlan> plan)
{
    pause_.stop();
    next_.reset();
    isWanted_ = false;
    planning_.requestStop();
    plan_ = std::move(plan);
    refresh();
}

OperationPreview WorkflowDialog::currentPreview()
{
    OperationPreview preview;
    if (plan_) {
        preview.refusal = refusalOfPlan(*plan_);
        if (!preview.refusal && plan_->plan.steps.empty())
            preview.status = tr("There is nothing to do.");
        else if (!preview.refusal)
            preview.forecast = plan_->forecast;
    } else if (isPlanning() && (isWanted_ || next_)) {
        preview.status =
            notice_.isEmpty() ? tr("Querying the hosts without making changes…") : sentence(project(), notice_);
    }
    describe(preview);
    return preview;
}

void WorkflowDialog::refresh()
{
    const OperationPreview preview = currentPreview();
    commands_->setEnabled(preview.forecast && !preview.refusal);
    showPreview(preview);
}

Run *WorkflowDialog::start(ComparedPlan plan, const Consent &consent)
{
    return &OperationRun::launch(workspace(), std::move(plan), consent);
}

void WorkflowDialog::confirmed(const Consent &consent)
{
    refresh(); // a time that was typed can have passed since
    if (!actionButton()->isEnabled() || !plan_)
        return;
    ComparedPlan reviewed = std::move(*plan_);
    plan_.reset();
    hide();
    if (Run *run = start(std::move(reviewed), consent)) {
        Q_EMIT started(run);
        Q_EMIT workspace().operations.showRequested(run);
    }
    accept();
}

void WorkflowDialog::reject()
{
    setPlan(std::nullopt);
    closeBehind(planning_, *this);
}

} // namespace howdah::ui
