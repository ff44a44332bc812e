#include "core/cluster/status/unhealthy_text.h"

#include "core/base/task_table.h"
#include "core/cluster/cluster_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// Whether the only fault is replicas that run but do not stream yet.
bool isCatchingUp(const ClusterStatus &status)
{
    const auto runs = [](const MemberStatus &member) { return member.state.isHealthy(); };
    const auto comes = [](const MemberStatus &member) { return member.state.isCatchingUp(); };
    return status.unreachable.isEmpty() && !status.leader.isEmpty() && status.etcdHealthy == status.etcdVoters
           && std::any_of(status.members.begin(), status.members.end(), comes)
           && std::all_of(status.members.begin(), status.members.end(),
                          [&](const MemberStatus &member) { return runs(member) || comes(member); });
}

} // namespace

QString unhealthyText(const ClusterStatus &status)
{
    if (status.isHealthy())
        return {};
    QStringList parts;
    if (!status.unreachable.isEmpty())
        parts << ClusterText::tr("%1 did not respond").arg(status.unreachable.join(ClusterText::tr(" and ")));
    if (status.leader.isEmpty() && !status.isLeaderUnknown())
        parts << ClusterText::tr("there is no leader");
    for (const MemberStatus &member : status.members) {
        if (status.isExcused(member.name))
            continue;
        if (!member.inProject)
            parts << ClusterText::tr("%1 is not in the project").arg(member.name);
        else if (member.isStalled)
            parts << ClusterText::tr("the member check of %1 reports a fault").arg(member.name);
        else if (member.state == QLatin1String("missing"))
            parts << ClusterText::tr("%1 is missing from Patroni’s member list").arg(member.name);
        else if (member.name == status.leader && !member.patroniAnswers && !status.unreachable.contains(member.name))
            parts << ClusterText::tr("Patroni on %1 is not responding").arg(member.name);
        else if (!member.state.isHealthy())
            parts << ClusterText::tr("%1 is in state \"%2\"").arg(member.name, member.state);
        else if (!member.takesClients().value_or(!member.loginFault))
            parts << ClusterText::tr("%1 is not accepting new connections").arg(member.name);
    }
    if (status.etcdHealthy != status.etcdVoters)
        parts << ClusterText::tr("%1 of %2 etcd members are healthy").arg(status.etcdHealthy).arg(status.etcdVoters);
    if (!status.etcd.alarms.isEmpty())
        parts << ClusterText::tr("etcd is rejecting writes (alarm %1)")
                     .arg(status.etcd.alarms.join(QStringLiteral(", ")));
    if (parts.isEmpty())
        parts << ClusterText::tr("the members are on different timelines");
    return parts.join(QStringLiteral("; "));
}

Advice unhealthyHint(const ClusterStatus &status, const QString &projectFile)
{
    const auto recovers = std::find_if(status.members.begin(), status.members.end(),
                                       [](const MemberStatus &member) { return member.state.isInArchiveRecovery(); });
    if (!isCatchingUp(status) || recovers == status.members.end())
        return advise(ClusterText::tr("check the current state with %1, and find the cause with %2"),
                      {taskCommand(TaskId::Status, projectFile),
                       taskCommand(TaskId::Logs, QStringLiteral("%1 MEMBER").arg(projectFile))});
    // Patroni ends the crash recovery of a copy that was never started as if it led: it then has a checkpoint that the leader has not.
    return advise(
        ClusterText::tr(
            "%1 is running but not streaming; find the cause with %2. Only if it connects to the leader and its log "
            "still repeats \"invalid record length\", it has diverged; then reinitialize it with %3"),
        {recovers->name, taskCommand(TaskId::Logs),
         taskCommand(TaskId::Reinit, QStringLiteral("%1 %2").arg(projectFile, recovers->name), recovers->name)});
}

} // namespace howdah
