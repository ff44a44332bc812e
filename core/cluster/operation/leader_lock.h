#pragma once

#include "core/base/error.h"
#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// Refuses an operation on a member that Patroni lists and the project lacks.
[[nodiscard]] Error notInProject(const QString &member);

/// Explains a leader lock whose holder the project lacks.
[[nodiscard]] Error leaderNotInProject(const QString &leader);

/// Explains a leader lock whose holder does not answer: what Patroni is waiting for, and what it means if the lock does not expire.
[[nodiscard]] Error silentLockHolder(const QString &leader, int ttl, bool paused);

/// Why the health of the member that holds the leader lock cannot be checked: it does not answer, or it is not in the project. Then neither a
/// switchover nor a failover is safe. nullopt: it answers, or there is no leader. Pure.
[[nodiscard]] std::optional<Error> uncheckedLeader(const ClusterStatus &status);

} // namespace howdah
