#pragma once

#include "core/cluster/operation/operation.h"

namespace howdah {

// Some settings must not be lower on a replica than on the leader. These add what that means for one restart to its forecast.

/// Refuses the restart if it would leave the same settings pending.
void addOrderOfReplica(OperationForecast &f, const MemberStatus &member, bool onlyPending, const ClusterStatus &status);
void addOrderOfLeader(OperationForecast &f, const MemberStatus &leader, const ClusterStatus &status);

} // namespace howdah
