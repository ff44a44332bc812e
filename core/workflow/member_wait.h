#pragma once

#include "core/project/project.h"
#include "core/resource/wait.h"

namespace howdah {

/// A fatal error at start ends the wait. With `awaitsCopy`, there is no time limit while it is being created or starting, which can take hours.
[[nodiscard]] Wait waitForReplica(const Project &project, const QString &member, bool awaitsCopy = false);

/// The same for all members. The cluster must be healthy too, and each running load balancer must route to the leader. It fails only if a
/// member cannot start, and no other is still catching up.
[[nodiscard]] Wait waitUntilHealthy(const Project &project);

/// How long Patroni can need to elect a leader, with a margin for its start.
[[nodiscard]] std::chrono::seconds electionLimit(const Project &project);

} // namespace howdah
