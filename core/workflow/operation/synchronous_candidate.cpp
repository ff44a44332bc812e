#include "core/workflow/operation/synchronous_candidate.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/workflow/temporary/temporary_change.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// Patroni needs some cycles to add a standby, and up to wal_sender_timeout to drop one that has stopped.
constexpr std::chrono::seconds scheduledLead{45};

QString standbysUnit(const Project &project, bool isScheduled)
{
    return QStringLiteral("howdah-%1-%2").arg(QLatin1String(isScheduled ? "scheduled" : "switchover"), project.cluster);
}

Wait synchronousStandbyWait(const Project &project, const QString &candidate)
{
    return {WorkflowText::tr("%1 is a synchronous standby").arg(candidate), std::chrono::seconds(60),
            [=](const WaitInput &input) {
                const ClusterStatus status = clusterStatus(project, input.facts);
                if (const MemberStatus *member = memberOf(status, candidate);
                    member != nullptr && isSynchronous(member->role))
                    return WaitState{WaitState::Kind::Met};
                if (!input.expired)
                    return WaitState();
                return WaitState::failed(
                    refusal("no-candidate",
                            WorkflowText::tr("Patroni has not made %1 a synchronous standby, so it cannot be promoted")
                                .arg(candidate),
                            advise(WorkflowText::tr("Check with %1 that it streams, or choose another replica."),
                                   {taskCommand(TaskId::Status)})));
            }};
}

} // namespace

bool waitsForAllReplicas(const Switchover &switchover, const Project &project, const ClusterStatus &status)
{
    const MemberStatus *candidate = memberOf(status, switchover.candidate);
    if (candidate == nullptr || synchronousModeInEffect(status) == SynchronousMode::Off || status.members.size() < 3
        || project.isForeign())
        return false;
    // With quorum commit, every replica that streams becomes a synchronous standby by itself.
    return switchover.at.isValid()
           || (status.patroni.quorumCommit != QuorumCommit::On
               && (switchover.followsRestarts || !isSynchronous(candidate->role)));
}

void prepareSynchronousCandidate(Plan &plan, const Switchover &switchover, const Project &project,
                                 const ClusterStatus &status)
{
    const MemberStatus *candidate = memberOf(status, switchover.candidate);
    if (candidate == nullptr || synchronousModeInEffect(status) == SynchronousMode::Off)
        return;
    const bool isScheduled = switchover.at.isValid();
    Change change;
    change.summary = WorkflowText::tr("Make %1 a synchronous standby").arg(candidate->name);
    if (waitsForAllReplicas(switchover, project, status)) {
        TemporaryChange raised{standbysUnit(project, isScheduled), std::chrono::minutes(10)};
        if (isScheduled)
            raised = {raised.unit, 2 * scheduledLead, switchover.at.addSecs(-scheduledLead.count())};
        change.commands.push_back(
            raiseSynchronousCount(raised, project.cluster, static_cast<int>(status.members.size()) - 1));
    }
    if (!isScheduled && (switchover.followsRestarts || !isSynchronous(candidate->role)))
        change.until = synchronousStandbyWait(project, candidate->name);
    if (change.until || !change.commands.empty())
        appendStep(plan, status.leader, QStringLiteral("standbys"), change.summary).changes.push_back(change);
}

void restoreSynchronousCount(Plan &plan, const Switchover &switchover, const Project &project,
                             const ClusterStatus &status)
{
    if (!waitsForAllReplicas(switchover, project, status) || project.findHost(status.leader) == nullptr
        || status.unreachable.contains(status.leader))
        return;
    const QString title = WorkflowText::tr("Restore synchronous_node_count");
    Step &step = appendStep(plan, status.leader, QStringLiteral("standbys-undo"), title);
    step.changes.push_back(
        {title, {}, {stopTemporaryChanges({standbysUnit(project, switchover.at.isValid())})}, {}, {}});
    step.optional = true;
}

} // namespace howdah
