#include "core/workflow/upgrade/upgrade_workflow.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/migration_status.h"
#include "core/workflow/deploy/record_deployment.h"
#include "core/workflow/outcome_details.h"
#include "core/workflow/site/site_view.h"
#include "core/workflow/upgrade/upgrade_effects.h"
#include "core/workflow/upgrade/upgrade_plan.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

/// What the run has to do, as the facts stand.
struct UpgradeWorkflow::Course {
    enum class Kind { Nothing, Upgrade, Rollback, Revert, Continue };

    Kind kind = Kind::Nothing;
    UpgradeState state{};
    Rollback rollback{}; ///< of Kind::Rollback
};

namespace {

Advice clusterStateAfter(const RunReport &report, const UpgradeState &state, bool isCommitted)
{
    const QString from = QString::number(state.from);
    const QString to = QString::number(state.to);
    const bool isServing =
        isCommitted
        && (state.phase == UpgradeState::Phase::Serving || report.finishedSteps.contains(leaderStartStepId(state)));
    if (isServing && report.startedSteps.value(report.startedSteps.size() - 1).endsWith(QLatin1String("/stanza"))
        && report.failed > 0)
        return advise(
            WorkflowText::tr("The cluster runs PostgreSQL %1, but cannot archive WAL until you run %2 again."),
            {to, state.command()});
    if (isServing)
        return advise(WorkflowText::tr("The cluster runs PostgreSQL %1. To run the remaining steps, run %2 again."),
                      {to, state.command()});
    if (state.isRollback && !report.startedSteps.contains(commitStepId(state)))
        return WorkflowText::tr("Nothing was changed.");
    if (state.isRollback)
        return advise(WorkflowText::tr("The cluster may be paused or down. Run %1 again."), {state.command()});
    if (isCommitted)
        return advise(
            WorkflowText::tr(
                "The cluster may be down. To continue, run %1 again; to return to PostgreSQL %2, use --rollback."),
            {state.command(), from});
    if (report.undo == RunReport::Undo::Done || report.failed == 0)
        return WorkflowText::tr("The cluster still runs PostgreSQL %1, with all its data.").arg(from);
    return advise(
        WorkflowText::tr("The cluster may be paused or down. Run %1 again; if %2 stays unreachable, run %3 and %4."),
        {state.command(), state.leader, taskCommand(TaskId::Recover), taskCommand(TaskId::Resume)});
}

} // namespace

UpgradeWorkflow::UpgradeWorkflow(UpgradeOrder order, const QDateTime &now)
    : order_(std::move(order)), stamp_(now.toUTC().toString(QStringLiteral("yyyyMMdd-HHmmss")))
{}

WorkflowInfo UpgradeWorkflow::info(const Project &project) const
{
    const bool isRollback = order_.to == 0;
    return {.name = QStringLiteral("upgrade"),
            .task = QLatin1String(isRollback ? "rolls back the upgrade of cluster " : "upgrades cluster ")
                    + project.cluster,
            .activity = QLatin1String(isRollback ? "rollback" : "upgrade")};
}

SurveyOptions UpgradeWorkflow::surveyOptions() const
{
    return {.timeSync = false};
}

Result<Survey> UpgradeWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return surveyForUpgrade(session, order_.to, stop);
}

Result<UpgradeWorkflow::Course> UpgradeWorkflow::courseOf(const Snapshot &snapshot) const
{
    using Kind = Course::Kind;
    const Result<std::optional<UpgradeState>> found = upgradeStateIn(snapshot.project, snapshot.facts);
    if (!found)
        return fail(found.error());
    const std::optional<UpgradeState> &unfinished = *found;
    const bool rollsBack = order_.to == 0;
    if (unfinished && unfinished->phase < UpgradeState::Phase::Committed)
        return Course{Kind::Revert, *unfinished};
    if (unfinished && (unfinished->isRollback ? rollsBack : unfinished->to == order_.to))
        return Course{Kind::Continue, *unfinished};
    if (unfinished && !rollsBack)
        return fail(unfinishedUpgrade(snapshot.project.cluster, *unfinished));
    if (const int version = dataVersion(snapshot);
        !unfinished && version != 0 && (version == order_.to || version == committed_))
        return Course{Kind::Nothing, {.from = version, .to = version}};
    if (rollsBack)
        return newRollback(snapshot, unfinished, stamp_).map([](const Rollback &rollback) {
            return Course{Kind::Rollback, rollback.state, rollback};
        });
    return newUpgrade(snapshot, order_.to, stamp_).map([](const UpgradeState &state) {
        return Course{Kind::Upgrade, state};
    });
}

bool UpgradeWorkflow::needsCheck(const Snapshot &snapshot) const
{
    const Result<Course> course = courseOf(snapshot);
    return course && course->kind == Course::Kind::Upgrade && !order_.checked;
}

Plan UpgradeWorkflow::plan(const Snapshot &snapshot) const
{
    const Result<Course> course = courseOf(snapshot);
    if (!course)
        return {{}, {course.error()}};
    const UpgradeState &state = course->state;
    if (course->kind == Course::Kind::Nothing)
        return {};
    if (course->kind == Course::Kind::Revert || course->kind == Course::Kind::Continue)
        return planAfterInterruption(snapshot, state);
    if (const std::optional<Error> migration = refusalDuringMigration(snapshot.facts))
        return {{}, {*migration}};
    if (course->kind == Course::Kind::Rollback) {
        Plan plan = planRollback(snapshot, course->rollback);
        plan.ownLosses = rollbackLosses(snapshot, course->rollback);
        return plan;
    }
    if (!order_.checked || order_.checked->from != state.from || order_.checked->to != state.to)
        return {{},
                {refusal("upgrade-blocked",
                         WorkflowText::tr("cluster %1 has not been checked for PostgreSQL %2")
                             .arg(snapshot.project.cluster)
                             .arg(state.to),
                         WorkflowText::tr("Run the check first."))}};
    Plan plan = planUpgrade(snapshot, state, holdsClients(snapshot, *order_.checked));
    plan.ownLosses = upgradeLosses(snapshot, state, *order_.checked);
    // The backups and the archive may have changed since the check.
    plan.blocked = order_.checked->blockers();
    if (plan.blocked.empty())
        plan.blocked = UpgradeReport{state.from, state.to, findingsInFacts(snapshot, state.to)}.blockers();
    return plan;
}

OperationForecast UpgradeWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    const QString &cluster = snapshot.project.cluster;
    OperationForecast seen{.title = WorkflowText::tr("Major upgrade of cluster %1").arg(cluster),
                           .effects = {},
                           .danger = 3,
                           .peril = {cluster, plan.losses()}};
    const Result<Course> course = courseOf(snapshot);
    if (!course || !plan.blocked.empty()) {
        seen.refused = course ? plan.blocked.front() : course.error();
        return seen;
    }
    const UpgradeState &state = course->state;
    const auto titled = [&](const QString &text) {
        return text.arg(cluster, QString::number(state.from), QString::number(state.to));
    };
    seen.title = titled(state.isRollback ? WorkflowText::tr("Roll back cluster %1 from PostgreSQL %2 to %3")
                                         : WorkflowText::tr("Upgrade cluster %1 from PostgreSQL %2 to %3"));
    if (state.phase < UpgradeState::Phase::Serving)
        seen.downtime = WorkflowText::tr("Clients may be unable to connect until this run has ended");
    switch (course->kind) {
    case Course::Kind::Upgrade:
        addUpgradeEffects(seen, snapshot, state, order_.checked.value_or(UpgradeReport()));
        break;
    case Course::Kind::Rollback: addRollbackEffects(seen, snapshot, course->rollback); break;
    case Course::Kind::Revert:
        seen.title = titled(WorkflowText::tr("Return cluster %1 to PostgreSQL %2 after the interrupted upgrade to %3"));
        seen.warn(WorkflowText::tr("The upgrade had not changed any data directory. The members are started "
                                   "again, and you can then repeat the upgrade."));
        break;
    case Course::Kind::Continue:
        seen.warn(WorkflowText::tr("An earlier run has passed its point of no return. Its remaining steps are run."));
        break;
    case Course::Kind::Nothing: break;
    }
    if (course->kind == Course::Kind::Upgrade || course->kind == Course::Kind::Rollback)
        seen.warn(standbySiteIsStopped(snapshot.project) + leaderStopDelays(snapshot.project, snapshot.facts));
    return seen;
}

std::optional<PlannedSilence> UpgradeWorkflow::silence(const Snapshot &, const Plan &plan) const
{
    QStringList steps;
    for (const Step &step : plan.steps) {
        if (step.uninterruptible)
            steps << step.id;
    }
    // After an interruption, the outage is not a planned one.
    return plan.losses().empty() ? std::nullopt : std::optional(PlannedSilence{.steps = steps});
}

Outcome UpgradeWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                const std::stop_token &stop)
{
    committed_ = 0;
    const Result<Course> course = courseOf(prepared);
    if (!course)
        return {course.error()};
    const UpgradeState &state = course->state;
    const bool isCommitted = course->kind == Course::Kind::Nothing || course->kind == Course::Kind::Continue
                             || report.finishedSteps.contains(commitStepId(state));
    if (isCommitted) {
        committed_ = state.to;
        recordPostgresVersion(prepared, state.to, session);
    }
    const QJsonValue downtime = upgradeOutput(report.outputs.value(leaderStartStepId(state)))[u"downtime_seconds"];
    downtime_ = downtime.isDouble() ? std::optional(downtime.toDouble()) : std::nullopt;
    if (std::optional<Error> failure = failureOf(report)) {
        failure->hint = joinAdvice({failure->hint, clusterStateAfter(report, state, isCommitted)});
        return {failure};
    }
    if (course->kind == Course::Kind::Nothing)
        return {std::nullopt,
                WorkflowText::tr("cluster %1 already runs PostgreSQL %2").arg(prepared.project.cluster).arg(state.to)};
    hasReverted_ = course->kind == Course::Kind::Revert;
    return conclude(prepared, *course, report, session, stop);
}

Outcome UpgradeWorkflow::conclude(const Prepared &prepared, const Course &course, const RunReport &report,
                                  ClusterSession &session, const std::stop_token &stop)
{
    const UpgradeState &state = course.state;
    const QString &cluster = prepared.project.cluster;
    Outcome outcome;
    if (hasReverted_) {
        outcome.summary = WorkflowText::tr("cluster %1 runs PostgreSQL %2 again").arg(cluster).arg(state.from);
        outcome.details << WorkflowText::tr("The upgrade to PostgreSQL %1 has not been made. Start it again when you "
                                            "are ready for its downtime.")
                               .arg(state.to);
    } else {
        outcome.summary = WorkflowText::tr("cluster %1 runs PostgreSQL %2").arg(cluster).arg(state.to);
        if (downtime_)
            outcome.details << WorkflowText::tr("The leader was down for %1.").arg(spanText(qRound64(*downtime_)));
        if (!keepsLogicalSlots(state))
            addDetail(outcome, withheldSlotsText(clusterStatus(prepared.project, prepared.facts).logical.declared));
        for (const QString &location : keptLocations(prepared, state))
            outcome.details << WorkflowText::tr("kept: %1").arg(location);
        addDetail(outcome,
                  advise(WorkflowText::tr("To see the space that the kept data takes, or to remove it, use %1."),
                         {taskCommand(TaskId::Copies)}));
        outcome.details << WorkflowText::tr(
            "A recovery kit from before this run has the other version; save a new one.");
    }
    outcome.details << standbySiteIsStopped(prepared.project);
    for (const Error &warning : order_.checked.value_or(UpgradeReport()).warnings())
        outcome.details << describe(warning);

    QStringList failed;
    for (const Error &warning : report.warnings)
        failed << describe(warning);
    if (!failed.isEmpty())
        outcome.error = {ErrorKind::NotConverged, WorkflowText::tr("%1, but some steps failed").arg(outcome.summary),
                         WorkflowText::tr("See After the upgrade in the manual's page on major upgrades."),
                         failed.join(QLatin1Char('\n'))};
    else if (!prepared.failures.isEmpty())
        outcome.error = {ErrorKind::NotConverged,
                         WorkflowText::tr("%1, but these hosts are unreachable: %2")
                             .arg(outcome.summary, prepared.failures.keys().join(QStringLiteral(", "))),
                         hasReverted_
                             ? advise(WorkflowText::tr("When they are back, run %1."), {taskCommand(TaskId::Recover)})
                             : advise(WorkflowText::tr("When they are back, or have been removed (%2), run %1 again."),
                                      {state.command(), taskCommand(TaskId::Remove)}),
                         {}};
    else if (!hasReverted_)
        outcome.error = ConvergingWorkflow::verify(prepared, report, session, stop).error;
    return outcome;
}

} // namespace howdah
