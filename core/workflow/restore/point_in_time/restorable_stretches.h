#pragma once

#include "core/cluster/journal/events.h"
#include "core/cluster/status/restorable.h"
#include "core/workflow/restore/point_in_time/left_branch.h"

namespace howdah {

/// The moments that the cluster can return to, as stretches of a time line. Between two of them stands what a restore has left behind: it is
/// on another timeline, which a restore must name. Pure.
[[nodiscard]] std::vector<ClusterEvent> restorableStretches(const Restorable &found,
                                                            const std::vector<LeftBranch> &left);

/// Those of `left` that take moments away between the first and the last that can be restored. Pure.
[[nodiscard]] std::vector<LeftBranch> restorableGaps(const Restorable &found, std::vector<LeftBranch> left);

} // namespace howdah
