#pragma once

#include <QString>

namespace howdah {

struct HostFacts;

/// The role of a member, as Patroni reports it.
enum class MemberRole {
    Missing, ///< Patroni does not list the member
    Leader,
    StandbyLeader, ///< holds the leader lock of a standby cluster and accepts no writes
    SyncStandby,
    QuorumStandby,
    Replica,
    Demoted,
    Other, ///< a role that Howdah does not know
};

/// Accepts the terms of every Patroni version and API endpoint, and the results of name().
[[nodiscard]] MemberRole parseMemberRole(const QString &word);

/// As in `status` and its JSON: "leader", "sync standby". Empty for Missing.
[[nodiscard]] QString name(MemberRole role);

[[nodiscard]] inline bool isSynchronous(MemberRole role)
{
    return role == MemberRole::SyncStandby || role == MemberRole::QuorumStandby;
}

/// The role that the host's own Patroni reports. It can differ from the member list in etcd.
[[nodiscard]] MemberRole reportedRole(const HostFacts &facts);

/// Also a standby leader, which accepts no writes.
[[nodiscard]] inline bool isLeaderRole(MemberRole role)
{
    return role == MemberRole::Leader || role == MemberRole::StandbyLeader;
}

[[nodiscard]] inline bool saysLeader(const HostFacts &facts)
{
    return isLeaderRole(reportedRole(facts));
}

} // namespace howdah
