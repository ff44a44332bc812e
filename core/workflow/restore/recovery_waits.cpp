#include "core/workflow/restore/recovery_waits.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/context.h"
#include "core/workflow/member_wait.h"
#include "core/workflow/restore/point_in_time/restore_picture.h"
#include "core/workflow/restore/recover/recovery_request.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;
using WaitKind = WaitState::Kind;

constexpr auto longestCrashRecovery = 2h; // the WAL to replay is bounded by max_wal_size

WaitState pendingOr(const WaitInput &input, const QString &what, const Advice &hint, const QString &evidence = {})
{
    return input.expired ? WaitState::failed({ErrorKind::NotConverged, what, hint, evidence}) : WaitState{};
}

WaitState awaitAnyEtcdMember(const WaitInput &input)
{
    return pendingOr(input, WorkflowText::tr("no etcd member is healthy"),
                     advise(WorkflowText::tr("See %1."), {taskCommand(TaskId::Logs, "PROJECT HOST --of etcd")}));
}

QStringList healthyEtcdHosts(const Project &project, const ClusterFacts &facts)
{
    QStringList hosts;
    for (const EtcdVoterStatus &member : clusterStatus(project, facts).etcd.voters) {
        if (member.healthy)
            hosts << member.host;
    }
    return hosts;
}

Advice noLeaderHint(const ClusterStatus &status, const QString &member, const QStringList &unreadable)
{
    if (status.paused)
        return advise(WorkflowText::tr("The cluster is paused. Resume it (%1), or fail over manually (%2)."),
                      {taskCommand(TaskId::Resume, "PROJECT"), taskCommand(TaskId::Failover, "PROJECT %1", member)});
    if (!unreadable.isEmpty())
        return advise(WorkflowText::tr("%1 may lack commits that exist only on %2. Bring %2 back online, and run %3 "
                                       "again. To discard those commits instead: %4"),
                      {member, unreadable.join(QStringLiteral(", ")), taskCommand(TaskId::Recover),
                       taskCommand(TaskId::Failover, "PROJECT %1", member)});
    return advise(
        WorkflowText::tr("See %1. If Patroni does not promote the member because it lags too much or was not the "
                         "synchronous standby, run %2."),
        {taskCommand(TaskId::Logs, "PROJECT %1", member), taskCommand(TaskId::Failover, "PROJECT %1", member)});
}

QString changeSince(const RecoveryPicture &restore, const ClusterStatus &now, const ClusterFacts &facts)
{
    if (now.leader.isEmpty())
        return WorkflowText::tr("the cluster has lost its leader");
    if (now.leader != restore.steps.front().host)
        return WorkflowText::tr("%1 has become the leader").arg(now.leader);
    if (now.paused)
        return WorkflowText::tr("the cluster is paused");
    // The copy has taken the next free timeline number, which a promotion takes as well.
    if (const int timeline = restore.restore.leaderTimeline; timeline > 0 && leaderTimeline(now, facts) > timeline)
        return WorkflowText::tr("the cluster has switched to a new timeline");
    return {};
}

} // namespace

Wait waitForEtcdQuorum(const Project &project)
{
    return {WorkflowText::tr("etcd has quorum"), 90s, [project](const WaitInput &input) {
                const ClusterStatus status = clusterStatus(project, input.facts);
                if (status.etcdHealthy > 0)
                    return WaitState{WaitKind::Met};
                QStringList states;
                for (const EtcdVoterStatus &member : status.etcd.voters) {
                    const QString unit = input.facts.value(member.host).unit(project.etcdUnit()).active;
                    states << QStringLiteral("%1: %2").arg(member.host,
                                                           member.reached ? unit : WorkflowText::tr("not responding"));
                }
                return pendingOr(
                    input, WorkflowText::tr("etcd has no quorum after 90 s"),
                    advise(WorkflowText::tr("See %2. If a member's data directory is corrupt, rename it (mv %1 "
                                            "%1.damaged) and run %3 again."),
                           {etcdDataDirectory(project), taskCommand(TaskId::Logs, "PROJECT HOST --of etcd"),
                            taskCommand(TaskId::Recover)}),
                    states.join(QStringLiteral("; ")));
            }};
}

Wait onHealthyEtcdMember(const Project &project, const QString &except)
{
    return {WorkflowText::tr("an etcd member is healthy; the next command runs on its host"), 30s,
            [=](const WaitInput &input) {
                QStringList healthy = healthyEtcdHosts(project, input.facts);
                healthy.removeAll(except);
                if (!healthy.isEmpty())
                    return WaitState{WaitKind::Met, {}, healthy.first()};
                return awaitAnyEtcdMember(input);
            }};
}

Wait skipIfEtcdIsHealthy(const Project &project, const QString &host)
{
    return {WorkflowText::tr("an etcd member is healthy; skip this step if etcd on %1 is healthy").arg(host), 30s,
            [=](const WaitInput &input) {
                const QStringList healthy = healthyEtcdHosts(project, input.facts);
                if (healthy.isEmpty())
                    return awaitAnyEtcdMember(input);
                return WaitState{healthy.contains(host) ? WaitKind::SkipStep : WaitKind::Met};
            }};
}

Wait waitForServer(const Project &project, const QString &member)
{
    return {WorkflowText::tr("PostgreSQL on %1 accepts connections").arg(member), electionLimit(project),
            [=](const WaitInput &input) {
                const MemberState state = reportedState(hostIn(input.facts, member));
                if (state.acceptsConnections())
                    return WaitState{WaitKind::Met};
                if (state.isStarting() && input.elapsed < longestCrashRecovery)
                    return WaitState{WaitKind::Progressing};
                return pendingOr(
                    input, WorkflowText::tr("PostgreSQL on %1 did not start").arg(member),
                    advise(WorkflowText::tr("See %1."), {taskCommand(TaskId::Logs, "PROJECT %1", member)}));
            }};
}

Wait waitForLeader(const Project &project, const QString &member, const QStringList &unreadable)
{
    return {WorkflowText::tr("the cluster has a leader"), electionLimit(project), [=](const WaitInput &input) {
                const ClusterStatus status = clusterStatus(project, input.facts);
                const HostFacts leader = input.facts.value(status.leader);
                if (!status.leader.isEmpty() && saysLeader(leader) && saysRunning(leader))
                    return WaitState{WaitKind::Met, WorkflowText::tr("%1 is the leader").arg(status.leader)};
                // Crash recovery may take long. A server that lacks WAL for it stays in this state for ever.
                if (reportedState(hostIn(input.facts, member)).isStarting() && input.elapsed < longestCrashRecovery)
                    return WaitState{
                        WaitKind::Progressing,
                        WorkflowText::tr("PostgreSQL on %1 is starting; its log shows the progress").arg(member)};
                return pendingOr(
                    input,
                    WorkflowText::tr("%1 did not become the leader within %2 s").arg(member).arg(input.elapsed.count()),
                    noLeaderHint(status, member, unreadable));
            }};
}

Wait clusterIsUnchanged(const Project &project, const RecoveryPicture &restore)
{
    // Idle connections may have ended meanwhile; a poll reconnects them.
    return {WorkflowText::tr("all members respond, and the leader and timeline are unchanged"), 30s,
            [=](const WaitInput &input) {
                const bool allAnswer = std::ranges::all_of(restore.steps, [&](const RecoveryStep &step) {
                    return step.host.isEmpty() || input.facts.contains(step.host);
                });
                if (!allAnswer && !input.expired)
                    return WaitState{};
                const QString change = allAnswer
                                           ? changeSince(restore, clusterStatus(project, input.facts), input.facts)
                                           : WorkflowText::tr("some members are not responding");
                return change.isEmpty()
                           ? WaitState{WaitKind::Met}
                           : WaitState::failed(
                               refusal("plan-changed", change, WorkflowText::tr("Check the cluster, then try again.")));
            }};
}

} // namespace howdah
