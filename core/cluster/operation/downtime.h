#pragma once

#include "core/cluster/operation/operation.h"

/// The downtime of operations on members, for OperationForecast::downtime.

namespace howdah {

[[nodiscard]] QString writesStopDuringRestart(const ClusterStatus &status);
[[nodiscard]] QString readersAreDisconnected(const QStringList &replicas);
/// Warns if writes stop without that replica.
void addStrictStop(OperationForecast &f, const QString &replica, const ClusterStatus &status);

} // namespace howdah
