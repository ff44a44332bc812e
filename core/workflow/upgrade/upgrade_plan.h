#pragma once

#include "core/workflow/upgrade/upgrade_cluster.h"

namespace howdah {

// The plans of a major upgrade and of its rollback. Pure.

/// Until its point of no return, it changes no member's data directory, and a failure starts the old version again.
[[nodiscard]] Plan planUpgrade(const Snapshot &snapshot, const UpgradeState &state, bool holdsClients);
[[nodiscard]] Plan planRollback(const Snapshot &snapshot, const Rollback &rollback);
/// Before the point of no return, it starts the old version again. Afterwards it runs the remaining steps. An unreachable
/// replica is left for a later run.
[[nodiscard]] Plan planAfterInterruption(const Snapshot &snapshot, const UpgradeState &state);

/// The ids of two steps on the leader: the point of no return, and the end of the downtime.
[[nodiscard]] QString commitStepId(const UpgradeState &state);
[[nodiscard]] QString leaderStartStepId(const UpgradeState &state);

} // namespace howdah
