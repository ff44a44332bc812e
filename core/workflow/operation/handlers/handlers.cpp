#include "core/workflow/operation/handlers/handlers.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/platform/platform.h"
#include "core/project/availability/pooler.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

OperationCall postCall(const QString &member, const QString &path, const QJsonObject &body)
{
    return {member, {QStringLiteral("POST"), path, body, std::chrono::seconds(90)}};
}

OperationCall deleteCall(const QString &member, const QString &path)
{
    return {member, {QStringLiteral("DELETE"), path, std::nullopt, std::chrono::seconds(20)}};
}

OperationCall patchCall(const ClusterStatus &status, const QJsonObject &changes)
{
    return {anyMember(status), {QStringLiteral("PATCH"), QStringLiteral("/config"), changes, std::chrono::seconds(20)}};
}

std::optional<Error> refusalOfUnlisted(const ClusterStatus &status, const QString &name)
{
    const MemberStatus *member = memberOf(status, name);
    if (member == nullptr)
        return refusal("unknown-member", Words::tr("%1 is not a member of the cluster").arg(name), {});
    if (!member->inProject)
        return notInProject(name);
    if (member->isListed())
        return std::nullopt;
    return refusal("host-unreadable",
                   Words::tr("Patroni on %1 is not responding, and no other member lists it").arg(name),
                   advise(Words::tr("check %1"), {taskCommand(TaskId::Status)}));
}

void addScheduleWarning(OperationForecast &forecast, const QDateTime &at, const Project &project)
{
    if (at.isValid() && hasPooler(project))
        forecast.warn(WorkflowText::tr("A scheduled operation cannot pause the pooler or drain a replica, so clients "
                                       "of the pooler are disconnected too."));
}

bool acceptsConnections(const ClusterStatus &status, const QString &member)
{
    const MemberStatus *found = memberOf(status, member);
    return found != nullptr && found->state.acceptsConnections();
}

bool hasStartTime(const ClusterStatus &status, const QString &member)
{
    const MemberStatus *found = memberOf(status, member);
    return found != nullptr && found->started.isValid();
}

// If the member does not answer now, the others may still list its former state.
std::optional<bool> hasStartedSince(const ClusterStatus &before, const ClusterStatus &now, const QString &member)
{
    if (!hasStartTime(before, member))
        return std::nullopt;
    return hasStartTime(now, member) && memberOf(now, member)->started > memberOf(before, member)->started;
}

WaitState withLeaderNews(WaitState::Kind kind, const ClusterStatus &before, const ClusterStatus &now)
{
    if (now.leader == before.leader)
        return {kind};
    return {kind, now.leader.isEmpty() ? WorkflowText::tr("no leader")
                                       : WorkflowText::tr("%1 is the leader").arg(now.leader)};
}

PlannedSilence silenceOfMember(const QString &member, const QString &leader)
{
    return {.replica = member == leader ? QString() : member};
}

PlannedSilence silenceOfScheduledSwitchover(const QDateTime &at)
{
    return {.schedule = QStringLiteral("scheduled switchover"), .at = at};
}

// The member may be the leader by then.
PlannedSilence silenceOfScheduledRestart(const QString &member, const QDateTime &at)
{
    return {.schedule = QStringLiteral("scheduled restart of %1").arg(member), .at = at};
}

void addReplicaWait(Plan &plan, const QString &member, const OperationContext &context)
{
    const Project &project = context.project;
    const MemberStatus *found = memberOf(context.before, member);
    if (found == nullptr)
        return;
    const QString title = WorkflowText::tr("Wait until %1 is running as a replica").arg(member);
    const QString data = found->dataDirectory.isEmpty() ? dataDirectoryFor(project, hostIn(context.facts, member).os)
                                                        : found->dataDirectory;
    const Command wait = awaitReplica(project, member, restAddressOf(project, member, {}).host, data);
    appendStep(plan, member, QStringLiteral("copy"), title).changes.push_back({title, {}, {wait}, {}, {}});
}

} // namespace howdah
