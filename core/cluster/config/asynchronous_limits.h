#pragma once

#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// The automatic lag limit and start timeout are safe only while commits wait for a standby. A patch of the dynamic configuration that ends
/// this gets the values for asynchronous replication too, unless it sets those keys itself. Pure.
[[nodiscard]] QJsonObject withAsynchronousLimits(QJsonObject changes, const ClusterStatus &status);

} // namespace howdah
