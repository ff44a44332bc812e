#pragma once

#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// Does nobody stream WAL to a replica that runs, although its leader answers? Such a one reads the archive, has no way to the leader, or has
/// data that went another way. Pure.
[[nodiscard]] bool followsNobody(const ClusterStatus &status, const MemberStatus &member, const ClusterFacts &facts);

/// Does it say that it streams, while no server has a connection of it? It notices by itself a minute after its last reload. Pure.
[[nodiscard]] bool onlySeemsToStream(const ClusterStatus &status, const MemberStatus &member,
                                     const ClusterFacts &facts);

/// By how many bytes a member's WAL ends beyond its leader's, on the same timeline. Then it wrote some of its own: it cannot follow, and wins the
/// next election without what the leader wrote since. Absent when it is not so, or not certain. Pure.
///
/// Positions are read one after the other, and the leader writes on: one that streams has every right to be ahead of what was read of its leader.
[[nodiscard]] std::optional<qint64> aheadOfLeader(const ClusterStatus &status, const MemberStatus &member,
                                                  const ClusterFacts &facts);

} // namespace howdah
