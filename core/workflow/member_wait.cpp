#include "core/workflow/member_wait.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// PostgreSQL's default. After its host has lost power, a replica cannot use its slot for this long.
constexpr std::chrono::seconds walSenderTimeout(60);

WaitState judgeMember(const ClusterStatus &status, const QString &member, const WaitInput &input, bool awaitsCopy)
{
    using enum WaitState::Kind;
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
                return judgeMember(clusterStatus(project, input.facts), member, input, awaitsCopy);
            }};
}

Wait waitUntilHealthy(const Project &project)
{
    return {{}, std::chrono::seconds(2 * project.patroni.loopWait + 5), [=](const WaitInput &input) {
                using enum WaitState::Kind;
                const ClusterStatus status = clusterStatus(project, input.facts);
                if (status.isHealthy() && hasEveryCheckReported(status))
                    return WaitState{Met};
                const auto progresses = [&](const MemberStatus &member) {
                    return judgeMember(status, member.name, input, false).kind == Progressing;
                };
                return WaitState{std::ranges::any_of(status.members, progresses) ? Progressing : Pending};
            }};
}

} // namespace howdah
