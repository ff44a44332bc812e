#pragma once

#include "core/cluster/operation/operation.h"

/// The downtime of operations on members, for OperationForecast::downtime.

namespace howdah {

[[nodiscard]] QString writesStopDuringRestart(const ClusterStatus &status);
[[nodiscard]] QString readersAreDisconnected(const QStringList &replicas);
/// Warns if writes stop without that replica.
void addStrictStop(OperationForecast &f, const QString &replica, const ClusterStatus &status);

/// For an operation after which the leader runs alone for some time. Empty unless synchronous mode is strict.
[[nodiscard]] QStringList strictModeWarnings(const Project &project);

} // namespace howdah
