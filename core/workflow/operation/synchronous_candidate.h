#pragma once

#include "core/cluster/operation/operation.h"
#include "core/plan/plan.h"

namespace howdah {

// In synchronous mode, Patroni switches over only to a synchronous standby. These append the steps that make the candidate one, on the
// leader. They append nothing for other operations.

void prepareSynchronousCandidate(Plan &plan, const Operation &operation, const Project &project,
                                 const ClusterStatus &status);
/// After the request, which can also be the cancellation of a scheduled switchover.
void restoreSynchronousCount(Plan &plan, const Operation &operation, const Project &project,
                             const ClusterStatus &status);

} // namespace howdah
