#pragma once

#include "core/cluster/operation/conditions.h"

namespace howdah {

// For the classes Stop and TakeOut. Pure.

/// What the cluster loses with these services. The gates are left to the table.
[[nodiscard]] std::vector<std::pair<MemberCondition, Condition>> stopConditions(const OperationIntent &intent,
                                                                                const ClusterStatus &status);

/// Whether it stops a PostgreSQL that accepts connections, or an etcd member that counts toward the quorum.
[[nodiscard]] bool stopsWorkingMember(const OperationIntent &intent, const ClusterStatus &status);

/// Whether a host with this alert may not come back after a reboot, or takes something along that the cluster needs.
[[nodiscard]] bool endangersReturn(AlertKind kind);

} // namespace howdah
