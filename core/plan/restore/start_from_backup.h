#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// A Patroni that runs, or starts with its host, would create a cluster of its own during the restore.
void refuseRunningPatroni(const PlanContext &context, StepBuilder &step);

/// Is every member's data directory empty, or not there?
[[nodiscard]] bool hasNoData(const PlanContext &context);

/// Does the project want the data of an earlier cluster, and is there none yet?
[[nodiscard]] bool startsFromBackup(const PlanContext &context);

/// For the step that makes a new cluster: ends it where the repository has backups of an earlier one. Hosts that were set up anew know nothing of
/// the repository when the plan is made.
void refuseOldBackups(const PlanContext &context, StepBuilder &step);

} // namespace howdah
