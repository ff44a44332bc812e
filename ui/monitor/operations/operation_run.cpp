#include "ui/monitor/operations/operation_run.h"

#include "core/base/text_only.h"
#include "core/workflow/operation/operation_workflow.h"
#include "core/workflow/runner.h"
#include "ui/widgets/text.h"

namespace howdah::ui {

Snapshot monitorSnapshot(const Workspace &workspace)
{
    const ClusterMonitor &monitor = workspace.monitor;
    Snapshot snapshot{
        monitor.project(), {workspace.vault.secrets(), {}, {}}, monitor.facts(), {}, QDateTime::currentDateTimeUtc()};
    for (const Host &host : monitor.project().hosts) {
        if (const std::optional<Error> &error = monitor.host(host.name).error)
            snapshot.failures.insert(host.name, *error);
    }
    return snapshot;
}

ComparedPlan planFromMonitor(const Workspace &workspace, const std::shared_ptr<Workflow> &workflow)
{
    return {planWorkflow(*workflow, monitorSnapshot(workspace)), workflow};
}

OperationRun::OperationRun(Workspace &workspace)
    : Run(workspace.access().connect, workspace.access().knownHostsFile),
      workspace_(workspace),
      before_(workspace.monitor.status())
{
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &OperationRun::confirmFromMonitor);
}

OperationRun &OperationRun::launch(Workspace &workspace, ComparedPlan reviewed, const Consent &consent)
{
    if (!reviewed.workflow || !reviewed.workflow->info(reviewed.project).isDeployment) // that has its own
        reviewed.inputs.secrets = workspace.vault.secrets();                           // to redact the output
    reviewed.transports.clear(); // they may have been idle for long
    auto owned = std::make_unique<OperationRun>(workspace);
    OperationRun &run = *owned;
    run.start(std::make_shared<ComparedPlan>(std::move(reviewed)), consent);
    workspace.operations.add(std::move(owned));
    return run;
}

OperationRun &OperationRun::launch(Workspace &workspace, const Operation &operation, const Consent &consent)
{
    const Operation chosen = decided(operation, workspace.monitor.status());
    OperationRun &run =
        launch(workspace, planFromMonitor(workspace, std::make_shared<OperationWorkflow>(chosen)), consent);
    run.operation_ = chosen;
    return run;
}

void OperationRun::stopWaitingInAll(Workspace &workspace)
{
    for (const std::unique_ptr<Run> &run : workspace.operations.runs()) {
        if (auto *operation = qobject_cast<OperationRun *>(run.get()))
            static_cast<void>(operation->stopWaiting());
    }
}

bool OperationRun::stopWaiting()
{
    if (!operation_ || !std::holds_alternative<Reinitialize>(*operation_))
        return false;
    std::static_pointer_cast<OperationWorkflow>(compared()->workflow)->stopWaiting();
    // An earlier stop could cancel the request itself.
    const auto stopAtCopy = [this](const std::vector<RunEvent> &seen) {
        for (const RunEvent &each : seen) {
            const auto *step = std::get_if<StepStarted>(&each.what);
            if (step != nullptr && step->step.endsWith(QLatin1String("/copy")))
                Run::requestStop();
        }
    };
    stopAtCopy(history());
    connect(this, &Run::events, this, stopAtCopy);
    return true;
}

void OperationRun::requestStop()
{
    if (!stopWaiting())
        Run::requestStop();
}

QString OperationRun::elapsedText() const
{
    return durationText(began().msecsTo(QDateTime::currentDateTimeUtc()));
}

void OperationRun::complete(RunEnd &end)
{
    const auto *workflow = dynamic_cast<const OperationWorkflow *>(compared()->workflow.get());
    const bool isScheduled =
        workflow != nullptr && workflow->result().value_or(OperationResult()).answer.answered == Answered::Scheduled;
    if (workflow != nullptr && end.error && end.error->kind == ErrorKind::NotConverged) {
        end.error->what = tr("Not confirmed after %1").arg(elapsedText());
        end.error->hint =
            tr("The operation may still complete. Monitor keeps polling the cluster and reports it here.");
    } else if (!end.error && !isScheduled && (workflow != nullptr || end.summary.isEmpty())) {
        end.summary =
            tr("%1: done after %2")
                .arg(title(), end.event ? durationText(end.event->from.msecsTo(end.event->to)) : elapsedText());
        if (workflow != nullptr) // Patroni's own words are in the log
            end.details.removeAll(workflow->result().value_or(OperationResult()).answer.text);
    } else if (!end.summary.isEmpty()) {
        end.summary[0] = end.summary.at(0).toUpper();
    }
    report(end);
}

/// The runner records only what it has started, so a refusal gets its event here.
void OperationRun::report(const RunEnd &end)
{
    workspace_.monitor.lookAgain();
    if (end.event)
        workspace_.monitor.log().addRecorded(*end.event);
    else
        workspace_.monitor.log().add(askedHere(began(), title(), end.error ? end.error->what : textOnly(end.summary)));
}

void OperationRun::confirmFromMonitor()
{
    const std::optional<RunEnd> &last = end();
    if (!last || !last->error || last->error->kind != ErrorKind::NotConverged || !operation_
        || !handlerOf(*operation_)->traits().isObservable
        || !handlerOf(*operation_)->isSettled(before_, workspace_.monitor.status()))
        return;
    RunEnd confirmed;
    confirmed.summary = tr("%1: done after %2").arg(title(), elapsedText());
    confirmed.runLog = last->runLog;
    report(confirmed);
    finish(std::move(confirmed));
}

} // namespace howdah::ui
