#include "core/workflow/member_wait.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/member_report.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// PostgreSQL's default. After its host has lost power, a replica cannot use its slot for this long.
constexpr std::chrono::seconds walSenderTimeout(60);

/// Why the member cannot start; "" = it may still. An error can be older than the step that has repaired it, so it counts only after
/// Patroni has had a cycle to try again.
QString fatalStartError(const Project &project, const QString &member, const WaitInput &input)
{
    const HostFacts &own = hostIn(input.facts, member);
    if (input.elapsed.count() <= project.patroni.loopWait || own.live
        || (own.patroni && !reportedState(own).hasFailed()))
        return {};
    if (const std::vector<StartFailure> failures = startFailuresOf(project.cluster, member, input.facts);
        !failures.empty())
        return failures.front().message;
    const QString logged = own.lastWords.value(project.patroniUnit());
    return own.patroni && !isDivergenceError(logged) ? logged : QString();
}

WaitState judgeMember(const Project &project, const ClusterStatus &status, const QString &member,
                      const WaitInput &input, bool awaitsCopy)
{
    using enum WaitState::Kind;
    if (const QString cause = fatalStartError(project, member, input); !cause.isEmpty())
        return WaitState::failed({ErrorKind::NotConverged,
                                  WorkflowText::tr("PostgreSQL on %1 cannot start").arg(member),
                                  advise(WorkflowText::tr("Restart no other member. Find the cause with %1."),
                                         {taskCommand(TaskId::Status)}),
                                  cause, QStringLiteral("start-failed")});
    if (const MemberState own = reportedState(hostIn(input.facts, member));
        awaitsCopy && (own.isBeingCreated() || own.isStarting()))
        return {Progressing, QStringLiteral("%1: %2").arg(member, QString(own))};
    const MemberStatus *listed = memberOf(status, member);
    const MemberState state = listed == nullptr ? MemberState() : listed->state;
    if (state.isHealthy())
        return {Met};
    if (state.isCatchingUp() && input.elapsed < walSenderTimeout)
        return {Progressing};
    if (!input.expired)
        return {};
    if (state.isBeingCreated())
        return {Met, WorkflowText::tr("%1 is still being initialized; this continues in the background").arg(member)};
    return WaitState::failed(
        {ErrorKind::NotConverged,
         WorkflowText::tr("%1 is not replicating from the leader yet (state: \"%2\")").arg(member, state),
         advise(WorkflowText::tr("Patroni keeps trying. Check with %1."), {taskCommand(TaskId::Status)}),
         {}});
}

/// HAProxy's checks and the member check of a standby site notice a change only after some seconds.
bool hasEveryCheckReported(const ClusterStatus &status)
{
    const auto routes = [](const BalancerStatus &balancer) { return !balancer.runs || balancer.primary.up() > 0; };
    return std::ranges::all_of(status.balancers, routes)
           && !(status.site && status.site->role == SiteRole::Standby && !status.site->isReported);
}

} // namespace

std::chrono::seconds electionLimit(const Project &project)
{
    return std::chrono::seconds(project.patroni.ttl + 2 * project.patroni.loopWait + 60);
}

Wait waitForReplica(const Project &project, const QString &member, bool awaitsCopy)
{
    return {WorkflowText::tr("%1 is running as a replica").arg(member),
            awaitsCopy ? std::chrono::minutes(3) : electionLimit(project), [=](const WaitInput &input) {
                return judgeMember(project, clusterStatus(project, input.facts), member, input, awaitsCopy);
            }};
}

Wait waitUntilHealthy(const Project &project)
{
    return {{}, std::chrono::seconds(2 * project.patroni.loopWait + 5), [=](const WaitInput &input) {
                using enum WaitState::Kind;
                const ClusterStatus status = clusterStatus(project, input.facts);
                if (status.isHealthy() && hasEveryCheckReported(status))
                    return WaitState{Met};
                WaitState all;
                for (const MemberStatus &member : status.members) {
                    if (status.isExcused(member.name))
                        continue;
                    const WaitState one =
                        judgeMember(project, status, member.name, {input.facts, input.output, input.elapsed}, false);
                    if (one.kind == Progressing || (one.kind == Failed && all.kind == Pending))
                        all = one;
                }
                return all;
            }};
}

} // namespace howdah
