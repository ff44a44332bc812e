#include "core/cluster/operation/restart_order.h"

#include "core/cluster/operation/operation_parts.h"

namespace howdah {

void addOrderOfReplica(OperationForecast &f, const MemberStatus &member, bool onlyPending, const ClusterStatus &status)
{
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader == nullptr)
        return;
    const ReplicaRestart order = replicaRestart(member.pending, leader->pendingRestart);
    const QString why = Words::tr("these settings must not be lower on a replica than on the leader, %1: %2")
                            .arg(leader->name, settingsText(order.afterLeader));
    if (onlyPending && order.isInVain) {
        f.refused =
            refusal("restart-order", Words::tr("%1 would still have a pending restart: %2").arg(member.name, why),
                    Words::tr("restart %1 first, then %2").arg(leader->name, member.name));
        return;
    }
    if (!order.untilReplayed.empty() && member.replayBehind.value_or(1) > 0)
        f.warn(Words::tr("The replica will need another restart unless it has already replayed the WAL from the "
                         "restart of %1, which lowered %2.")
                   .arg(leader->name, settingsText(order.untilReplayed)));
    if (!order.afterLeader.empty())
        f.warn(
            Words::tr("The replica will need another restart, because %1. Restart %2 first.").arg(why, leader->name));
}

void addOrderOfLeader(OperationForecast &f, const MemberStatus &leader, const ClusterStatus &status)
{
    std::vector<PendingMember> replicas;
    for (const MemberStatus &member : status.members) {
        if (member.name != leader.name)
            replicas.push_back({member.name, member.pending});
    }
    const LeaderRestart order = leaderRestart(leader.pending, replicas);
    if (order.replicasFirst.isEmpty())
        return;
    f.danger = 2;
    f.stopsReplicas = true;
    f.effects.prepend(Words::tr("Warning: this stops replication to %1 until they are restarted too, because these "
                                "settings must not be lower than on the leader: %2. A rolling restart avoids that.")
                          .arg(order.replicasFirst.join(Words::tr(" and ")), settingsText(order.raised)));
    f.warnings.prepend(f.effects.first());
}

} // namespace howdah
