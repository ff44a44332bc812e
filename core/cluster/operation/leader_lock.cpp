#include "core/cluster/operation/leader_lock.h"

#include "core/cluster/operation/operation_parts.h"

namespace howdah {

Error notInProject(const QString &member)
{
    return refusal("member-not-in-project",
                   Words::tr("%1 is a member of the cluster but is not in the project").arg(member),
                   Words::tr("open the current project file, or add %1 to the project").arg(member));
}

Error leaderNotInProject(const QString &leader)
{
    return refusal(
        "member-not-in-project",
        Words::tr("%1 holds the leader lock but is not in the project, so its health cannot be checked").arg(leader),
        notInProject(leader).hint);
}

Error silentLockHolder(const QString &leader, int ttl, bool paused)
{
    const QString what = paused ? Words::tr("%1 is not responding but holds the leader lock for up to %2 s; automatic "
                                            "failover is paused, so fail over or resume when the lock has expired")
                                : Words::tr("%1 is not responding but holds the leader lock; Patroni is waiting up to "
                                            "%2 s for the lock to expire before it elects a new leader");
    return refusal("leader-unchecked", what.arg(leader).arg(ttl),
                   Words::tr("wait for the lock to expire. If it does not, %1 is still running and renewing it: check "
                             "the connection from this computer to %1")
                       .arg(leader));
}

std::optional<Error> uncheckedLeader(const ClusterStatus &status)
{
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader == nullptr || leader->patroniAnswers)
        return std::nullopt;
    return leader->inProject ? silentLockHolder(leader->name, status.patroni.ttl, status.paused)
                             : leaderNotInProject(leader->name);
}

} // namespace howdah
