#pragma once

#include "core/cluster/operation/operation.h"
#include "core/plan/plan.h"

namespace howdah {

// In synchronous mode, Patroni switches over only to a synchronous standby. These make the candidate one, on the leader.

/// Whether synchronous_node_count is raised for this switchover. That makes any replica a possible candidate, and ensures that it has every
/// acknowledged commit at a scheduled time, when Howdah checks nothing.
[[nodiscard]] bool waitsForAllReplicas(const Switchover &switchover, const Project &project,
                                       const ClusterStatus &status);

void prepareSynchronousCandidate(Plan &plan, const Switchover &switchover, const Project &project,
                                 const ClusterStatus &status);
/// After a switchover, or after the cancellation of a scheduled one.
void restoreSynchronousCount(Plan &plan, const Switchover &switchover, const Project &project,
                             const ClusterStatus &status);

} // namespace howdah
