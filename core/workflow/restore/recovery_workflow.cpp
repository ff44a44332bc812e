#include "core/workflow/restore/recovery_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/plan/upgrade_state.h"
#include "core/workflow/outcome_details.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/point_in_time/restore_picture.h"
#include "core/workflow/restore/point_in_time/revert_offer.h"
#include "core/workflow/restore/recover/recovery_request.h"
#include "core/workflow/restore/recovery_plan.h"
#include "core/workflow/site/site_view.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

void appendHint(Error &error, const Advice &sentence)
{
    if (!error.hint.isEmpty() && !error.hint.endsWith(u'.'))
        error.hint += u'.';
    error.hint = joinAdvice({error.hint, sentence});
}

/// What the finished steps have left on the hosts.
RecoveryResult resultOfSteps(const Prepared &prepared, const RecoveryPicture &picture, const RunReport &report,
                             const QString &stamp)
{
    RecoveryResult result;
    for (std::size_t i = 0; i < picture.steps.size(); ++i) {
        const RecoveryStep &step = picture.steps[i];
        const QString &id = prepared.plan.steps[i].id;
        if (!report.finishedSteps.contains(id))
            continue;
        result.kept << keptBy(step, prepared.project, picture.restore, stamp);
        if (step.act == RecoveryAct::RestoreCopy)
            result.restored = restoreReportIn(report.outputs.value(id).value_or(CommandOutput()).out);
        if (step.act == RecoveryAct::RestoreCopy && picture.restore.onlyCopy)
            result.isOnlyCopy = true;
    }
    result.kept.removeAll(QString());
    for (const Error &warning : report.warnings)
        result.open << describe(warning);
    return result;
}

/// Adds the state in which the failure of this step leaves the cluster.
Error withClusterState(Error error, const RecoveryStep &step, const RecoveryPicture &picture, const RunReport &report,
                       const QStringList &kept, bool wasDown)
{
    const bool isBeforeSwap = step.act == RecoveryAct::RestoreCopy || step.act == RecoveryAct::ReleaseData;
    if (picture.restore.inPlace && (isBeforeSwap || report.undo == RunReport::Undo::Done)) {
        error.what +=
            WorkflowText::tr("; the cluster has its previous data, but %1 is not a replica").arg(picture.restore.on);
        appendHint(error,
                   advise(WorkflowText::tr("Repeat the in-place restore to continue, or run %2 to reinitialize %1."),
                          {picture.restore.on, taskCommand(TaskId::Recover)}));
    } else if (isBeforeSwap) {
        error.what += WorkflowText::tr("; the cluster was not changed");
        appendHint(error, WorkflowText::tr("If files remain in %1, a restore to the same target reuses them.")
                              .arg(step.host + QLatin1Char(':') + restoredCopy(step.directory, picture.restore)));
    } else if (report.undo == RunReport::Undo::Done) {
        error.what += WorkflowText::tr("; Patroni was started again with the previous data");
    } else if (wasDown) {
        appendHint(error, advise(WorkflowText::tr("The cluster may be down; run %1."), {taskCommand(TaskId::Recover)}));
        if (!kept.isEmpty())
            appendHint(error, WorkflowText::tr("The previous data is in %1.").arg(kept.join(QStringLiteral(", "))));
    } else if (error.kind == ErrorKind::Cancelled || error.hint.isEmpty()) {
        appendHint(error, advise(WorkflowText::tr("Completed steps remain in effect; %1 shows the remaining steps."),
                                 {taskCommand(TaskId::Recover)}));
    }
    return error;
}

/// Invalid if only the restore can find it out.
QDateTime timeOfTarget(const RecoveryTarget &target, const ClusterStatus &status)
{
    if (target.kind == TargetKind::Time)
        return QDateTime::fromString(target.value, Qt::ISODateWithMs);
    for (const BackupStatus &backup : status.backups) {
        if (target.kind == TargetKind::Backup && backup.label == target.value)
            return QDateTime::fromSecsSinceEpoch(backup.stopped);
        if (const auto point = std::ranges::find(backup.points, target.value, &RestorePoint::name);
            target.kind == TargetKind::Name && point != backup.points.end())
            return point->time;
    }
    return {};
}

Outcome outcomeOf(const RecoveryResult &result)
{
    Outcome outcome;
    outcome.summary =
        !result.isOnlyCopy
            ? WorkflowText::tr("done: %1 is the leader on timeline %2").arg(result.after.leader).arg(result.timeline)
            : WorkflowText::tr("done: the restored data directory is ready next to the current one");
    if (result.restored)
        outcome.details << result.restored->sentences();
    addDetail(outcome, withheldSlotsText(result.after.logical.withheld));
    for (const QString &kept : result.kept)
        outcome.details << WorkflowText::tr("kept: %1").arg(kept);
    if (result.isOnlyCopy)
        addDetail(outcome,
                  advise(WorkflowText::tr("To open or remove the copy, use %1."), {taskCommand(TaskId::Copies)}));
    if (result.after.leader.isEmpty() || !result.open.isEmpty())
        outcome.error = {ErrorKind::NotConverged,
                         result.after.leader.isEmpty()
                             ? WorkflowText::tr("all steps ran, but the cluster has no leader")
                             : WorkflowText::tr("%1 is the leader, but some steps failed").arg(result.after.leader),
                         advise(WorkflowText::tr("Check with %1; %2 shows the remaining steps."),
                                {taskCommand(TaskId::Status), taskCommand(TaskId::Recover)}),
                         result.open.join(QLatin1Char('\n'))};
    return outcome;
}

} // namespace

RecoveryWorkflow::RecoveryWorkflow(std::optional<RestoreOrder> restore, const QDateTime &now)
    : restore_(std::move(restore)), stamp_(now.toUTC().toString(QStringLiteral("yyyyMMdd-HHmmss")))
{}

WorkflowInfo RecoveryWorkflow::info(const Project &project) const
{
    const QString name = restore_ ? QStringLiteral("restore") : QStringLiteral("recover");
    return {.name = name,
            .task = QStringLiteral("%1s cluster %2").arg(name, project.cluster),
            .isRestore = restore_.has_value()};
}

Result<Survey> RecoveryWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    if (restore_)
        return requireAnyHost(session.project(), session.survey(restoreSurvey(*restore_), stop));
    return session.survey({.live = true, .request = recoveryRequest}, stop);
}

/// The best member can be another one a moment later.
Result<> RecoveryWorkflow::decide(Snapshot &snapshot, ClusterSession &, const std::stop_token &)
{
    if (restore_)
        restore_->on = picture(snapshot).restore.on;
    return {};
}

RecoveryPicture RecoveryWorkflow::picture(const Snapshot &snapshot) const
{
    if (const std::optional<Error> interrupted = refusalOfInterruptedUpgrade(snapshot.project, snapshot.facts)) {
        RecoveryPicture refused;
        refused.verdict = RecoveryVerdict::Refused;
        refused.summary = interrupted->what;
        refused.forecast.refused = interrupted;
        return refused;
    }
    return restore_
               ? restorePicture(snapshot.project, snapshot.facts, *restore_, snapshot.when)
               : recoveryPicture(snapshot.project, recoveryLook(snapshot.project, snapshot.facts, snapshot.failures));
}

Plan RecoveryWorkflow::plan(const Snapshot &snapshot) const
{
    return planRecovery(snapshot.project, picture(snapshot), stamp_);
}

/// A recovery is an emergency, and a restore interrupts nothing while it builds its copy next to the live data.
std::optional<PlannedSilence> RecoveryWorkflow::silence(const Snapshot &, const Plan &plan) const
{
    const auto first = std::ranges::find_if(plan.steps, [](const Step &step) { return step.interrupts.has_value(); });
    QStringList steps;
    std::transform(first, plan.steps.end(), std::back_inserter(steps), std::mem_fn(&Step::id));
    return restore_ && !steps.isEmpty() ? std::optional(PlannedSilence{.steps = steps}) : std::nullopt;
}

OperationForecast RecoveryWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen = picture(snapshot).forecast;
    if (restore_ && std::ranges::any_of(plan.steps, &Step::uninterruptible)) {
        addUnloggedTables(seen, clusterStatus(snapshot.project, snapshot.facts),
                          WorkflowText::tr("No backup has them; to keep them, dump them first."));
        seen.warn(standbySiteIsStopped(snapshot.project) + leaderStopDelays(snapshot.project, snapshot.facts));
        const QDateTime target = timeOfTarget(restore_->target, clusterStatus(snapshot.project, snapshot.facts));
        if (const Advice offer = revertOffer(snapshot.project, snapshot.facts, target); !offer.isEmpty())
            seen.effects << withoutCommand(offer);
    }
    return seen;
}

/// Parts of a cluster come back by themselves during the review, so a recovery may have fewer steps by now, but no others.
Result<> RecoveryWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    return restore_ ? Workflow::confirm(reviewed, current) : requireReviewedSteps(reviewed.plan, current.plan);
}

Outcome RecoveryWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop)
{
    result_.reset();
    const RecoveryPicture planned = picture(prepared);
    if (prepared.plan.isEmpty())
        return {std::nullopt, planned.summary};
    RecoveryResult result = resultOfSteps(prepared, planned, report, stamp_);
    if (const std::optional<Error> failure = failureOf(report)) {
        // The steps run one after another.
        const auto last = static_cast<std::size_t>(std::max<qsizetype>(report.startedSteps.size() - 1, 0));
        const RecoveryStep &step = planned.steps[last];
        const bool wasDown = prepared.plan.steps[last].uninterruptible && report.failed > 0;
        if (step.act != RecoveryAct::BackUp || report.failed == 0)
            return {withClusterState(*failure, step, planned, report, result.kept, wasDown)};
        result.open << describe(*failure)
                    << advise(WorkflowText::tr(
                                  "%1 has no backup yet; run %2 to take it and to start the remaining replicas"),
                              {step.host, taskCommand(TaskId::Recover)});
    }
    const Result<Survey> found = session.survey({.live = true}, stop);
    if (!found)
        return {found.error()};
    result.after = clusterStatus(prepared.project, found->facts);
    const HostFacts leader = found->facts.value(result.after.leader);
    result.timeline = leaderTimeline(result.after, found->facts);
    result.systemIdentifier = leader.control.isEmpty() ? QString() : leader.control.first().systemIdentifier;
    Outcome outcome = outcomeOf(result_.emplace(std::move(result)));
    if (restore_ && !result_->isOnlyCopy && restore_->target.kind != TargetKind::Latest) {
        const QDateTime target = timeOfTarget(restore_->target, clusterStatus(prepared.project, prepared.facts));
        const QDateTime reached =
            QDateTime::fromString(result_->restored.value_or(RestoreReport()).lastCommit, Qt::ISODateWithMs);
        addDetail(outcome, revertOffer(prepared.project, prepared.facts, target.isValid() ? target : reached));
    }
    if (std::ranges::find(planned.steps, RecoveryAct::StopStandbySite, &RecoveryStep::act) != planned.steps.end())
        outcome.details << standbySiteIsStopped(prepared.project);
    return outcome;
}

} // namespace howdah
