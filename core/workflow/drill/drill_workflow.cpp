#include "core/workflow/drill/drill_workflow.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/base/text_only.h"
#include "core/project/required_secrets.h"
#include "core/run/survey/watch.h"
#include "core/secrets/generate.h"
#include "core/workflow/drill/drill_commands.h"
#include "core/workflow/drill/drill_plan.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// Returns a sentence for each part that failed.
QStringList cleanUpDrill(const Plan &plan, ClusterSession &session)
{
    ExecutorOptions options;
    options.reconnectLimit = std::chrono::seconds(10);
    options.poll = [&](const std::stop_token &stop) { return session.poll(stop); };
    const RunEventSink sink = [&](const RunEvent &event) {
        if (const auto *started = std::get_if<StepStarted>(&event.what))
            session.notify(WorkflowText::tr("Cleanup: %1").arg(started->title));
    };
    const Result<RunReport> report = execute(plan, session.transports(), Consent(), Redactor(), sink, {}, options);
    QStringList failures;
    for (const Error &error : report ? report->warnings : std::vector{report.error()})
        failures << WorkflowText::tr("The cleanup is incomplete: %1").arg(error.what);
    return failures;
}

QStringList drillStateLines(const ClusterStatus &before, const ClusterStatus &now)
{
    if (now.leader.isEmpty())
        return {textOnly(
            advise(WorkflowText::tr("The cluster has no leader. Run %1 to see why."), {taskCommand(TaskId::Status)}))};
    QStringList lines{
        now.isHealthy()
            ? WorkflowText::tr("%1 is the leader, and the cluster is healthy.").arg(now.leader)
            : textOnly(advise(WorkflowText::tr("%1 is the leader, but the cluster is unhealthy. Run %2 to see why."),
                              {now.leader, taskCommand(TaskId::Status)}))};
    if (now.leader != before.leader)
        lines << WorkflowText::tr("To restore the previous leader, switch over to %1.").arg(before.leader);
    return lines;
}

QString drillFiguresText(const DrillRecord &record)
{
    return WorkflowText::tr("downtime %1 s, rows written %2, rows lost %3, client errors %4")
        .arg(fractionText(static_cast<double>(record.downtime.value_or(0)) / 1000, 1))
        .arg(record.rowsWritten.value_or(0))
        .arg(record.rowsLost.value_or(0))
        .arg(record.clientErrors.value_or(0));
}

Error drillLostRows(const DrillRecord &record, const ClusterStatus &before)
{
    const bool isExpected = record.isCrash && before.patroni.synchronousMode == SynchronousMode::Off;
    return {ErrorKind::RemoteExit,
            WorkflowText::tr("the drill lost committed rows: %1").arg(drillFiguresText(record)),
            isExpected ? WorkflowText::tr("Applications may have lost commits too. To prevent this in a failover, turn "
                                          "on patroni.synchronous_mode.")
                       : WorkflowText::tr("Applications may have lost commits too. Check synchronous_commit, and the "
                                          "Patroni log of each member."),
            {}};
}

} // namespace

DrillWorkflow::DrillWorkflow(Drill drill) : drill_(std::move(drill)), password_(generatePassword()) {}

WorkflowInfo DrillWorkflow::info(const Project &project) const
{
    return {QStringLiteral("drill"), QStringLiteral("runs a failover drill on cluster %1").arg(project.cluster)};
}

Result<Survey> DrillWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const auto request = [&](const Project &, const Host &host) {
        return watchRequest(session.project(), host, Look::Repository);
    };
    return requireAnyHost(session.project(), session.survey({.request = request}, stop));
}

Result<> DrillWorkflow::decide(Snapshot &snapshot, ClusterSession &, const std::stop_token &)
{
    drill_ = withCandidate(drill_, clusterStatus(snapshot.project, snapshot.facts));
    return {};
}

OperationForecast DrillWorkflow::forecast(const Snapshot &snapshot, const Plan &) const
{
    return drillForecast(drill_, snapshot, clusterStatus(snapshot.project, snapshot.facts));
}

Plan DrillWorkflow::plan(const Snapshot &snapshot) const
{
    const OperationForecast seen = forecast(snapshot, {});
    if (seen.refused)
        return {{}, {*seen.refused}};
    const OperationContext context{snapshot.project, clusterStatus(snapshot.project, snapshot.facts),
                                   snapshot.inputs.secrets.value(QLatin1String(secret_name::restApi))};
    Plan plan = planDrill(drill_, context, snapshot.facts, password_);
    plan.ownLosses = seen.peril.losses;
    return plan;
}

std::optional<PlannedSilence> DrillWorkflow::silence(const Snapshot &, const Plan &) const
{
    return PlannedSilence();
}

/// plan() has checked the cluster again, and the runner checks the consent.
Result<> DrillWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    const bool hasSameLeader =
        clusterStatus(reviewed.project, reviewed.facts).leader == clusterStatus(current.project, current.facts).leader;
    return hasSameLeader ? Result<>() : fail(planIsStale());
}

Outcome DrillWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                              const std::stop_token &)
{
    Outcome outcome{failureOf(report)};
    if (outcome.error && outcome.error->kind == ErrorKind::Cancelled)
        outcome.error->what = WorkflowText::tr("the drill was canceled");
    if (startedDrillStep(report, drill_step::role).isEmpty()) {
        outcome.details << WorkflowText::tr("Nothing was changed.");
        return outcome;
    }
    const ClusterStatus before = clusterStatus(prepared.project, prepared.facts);
    if (outcome.error)
        outcome.details = cleanUpDrill(planDrillCleanup(drill_, prepared.project, before, report), session);
    if (outcome.details.isEmpty())
        outcome.details << WorkflowText::tr("The test client, its role and its table were removed.");
    after_ = clusterStatus(prepared.project, session.poll({}));
    outcome.details = drillStateLines(before, *after_) + outcome.details;
    if (!hasInterruptedLeader(report)) {
        outcome.details.prepend(WorkflowText::tr("The leader was not interrupted."));
        return outcome;
    }

    // Blocked would say that nothing was changed.
    if (outcome.error && outcome.error->kind == ErrorKind::Blocked)
        outcome.error->kind = ErrorKind::RemoteExit;
    const DrillEndpoint endpoint = drillEndpoint(prepared.project);
    DrillRecord record = parseDrillResult(report.outputs.value(startedDrillStep(report, drill_step::measure))).figures;
    record.isCrash = drill_.isCrash;
    record.endpoint = endpoint.text();
    outcome.drill = record;
    if (!record.rowsLost)
        return outcome;
    outcome.summary = drillFiguresText(record);
    outcome.details.prepend(WorkflowText::tr("Measured through %1.").arg(endpoint.description()));
    if (*record.rowsLost > 0) {
        if (outcome.error)
            outcome.details.prepend(outcome.error->what);
        outcome.error = drillLostRows(record, before);
    } else if (outcome.error) {
        outcome.details.prepend(WorkflowText::tr("Result: %1.").arg(outcome.summary));
    }
    return outcome;
}

QJsonObject drillJson(const Drill &drill, const Project &project, const Outcome &outcome,
                      const std::optional<ClusterStatus> &after)
{
    const DrillRecord record = outcome.drill.value_or(DrillRecord());
    const auto figure = [](const std::optional<qint64> &value) { return value ? QJsonValue(*value) : QJsonValue(); };
    const DrillEndpoint endpoint = drillEndpoint(project);
    return {{QStringLiteral("passed"), !outcome.error},
            {QStringLiteral("kind"), QLatin1String(drill.isCrash ? "crash" : "switchover")},
            {QStringLiteral("endpoint"), endpoint.text()},
            {QStringLiteral("endpoint_kind"), name(endpoint.kind)},
            {QStringLiteral("downtime_ms"), figure(record.downtime)},
            {QStringLiteral("client_errors"), figure(record.clientErrors)},
            {QStringLiteral("rows_written"), figure(record.rowsWritten)},
            {QStringLiteral("rows_lost"), figure(record.rowsLost)},
            {QStringLiteral("leader"), after ? QJsonValue(after->leader) : QJsonValue()},
            {QStringLiteral("healthy"), after ? QJsonValue(after->isHealthy()) : QJsonValue()}};
}

} // namespace howdah
