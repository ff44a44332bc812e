#pragma once

#include "core/workflow/upgrade/upgrade_report.h"

namespace howdah {

// What the review says about a major upgrade or its rollback. Pure.

/// The pooler can be paused, and the expected downtime fits its pause with a margin.
[[nodiscard]] bool holdsClients(const Snapshot &snapshot, const UpgradeReport &report);

void addUpgradeEffects(OperationForecast &seen, const Snapshot &snapshot, const UpgradeState &state,
                       const UpgradeReport &report);
[[nodiscard]] std::vector<Loss> upgradeLosses(const Snapshot &snapshot, const UpgradeState &state,
                                              const UpgradeReport &report);
void addRollbackEffects(OperationForecast &seen, const Snapshot &snapshot, const Rollback &rollback);
[[nodiscard]] std::vector<Loss> rollbackLosses(const Snapshot &snapshot, const Rollback &rollback);

/// "pg1:/data1/data_prod.before-upgrade-20261123-101500", for each member that keeps its replaced data.
[[nodiscard]] QStringList keptLocations(const Snapshot &snapshot, const UpgradeState &state);

} // namespace howdah
