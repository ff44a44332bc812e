#pragma once

#include "core/cluster/operation/operation.h"

namespace howdah {

/// Adds what the comparison with the leader found for the candidate, and the unlogged tables that a promotion empties.
/// `candidate`: "" = Patroni chooses, so every replica is listed.
void addPromotionEffects(OperationForecast &forecast, const QString &candidate, const ClusterStatus &status);

/// Names them from the catalog of a replica, which must have some.
[[nodiscard]] QString unloggedOnReplicasText(const ClusterStatus &status);

/// Names the leader's unlogged tables, for any operation that empties them. `remedy` is a sentence; by default, to make them logged.
void addUnloggedTables(OperationForecast &forecast, const ClusterStatus &status, const QString &remedy = {});

} // namespace howdah
