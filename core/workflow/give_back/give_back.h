#pragma once

#include "core/plan/planner.h"

namespace howdah {

/// Undoes a take-over, whole or cut anywhere: each server that was there before gets its data back, with all that was written since, and runs as it did.
/// Members that are new are stopped, and keep their data under another name. Refused unless the former primary has the newest data. Empty: nothing is
/// taken over. Pure.
[[nodiscard]] Plan planGiveBack(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs);

} // namespace howdah
