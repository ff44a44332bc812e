#pragma once

#include "core/plan/planner.h"

namespace howdah {

/// Lets a deployment move the leader away from a member that it restarts, or moves to another disk.
[[nodiscard]] PlanOptions withSwitchovers();

} // namespace howdah
