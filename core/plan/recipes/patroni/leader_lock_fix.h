#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/resource/files.h"

namespace howdah {

// Before 3.0.3, Patroni can overwrite the leader key of another member. See leader_lock_fix.py.

inline constexpr QLatin1String leaderLockFixDirectory("/usr/local/lib/howdah/patroni-fix");
inline constexpr QLatin1String leaderLockFixFile("/usr/local/lib/howdah/patroni-fix/sitecustomize.py");

/// Empty if the member's Patroni does not need the fix. Once installed, it stays; a later Patroni ignores it.
[[nodiscard]] std::vector<ManagedFile> leaderLockFixFiles(const PlanContext &context, const Host &host);

/// Restarts Patroni without its PostgreSQL, if it may be running without the fix. Patroni must be idle by then, and systemd must have read
/// the unit. `mayBeNew`: this plan changes the unit, or an interrupted one may have.
void loadLeaderLockFix(const PlanContext &context, const Host &host, bool mayBeNew, StepBuilder &step);

[[nodiscard]] bool loadsLeaderLockFix(const Step &step);

} // namespace howdah
