#pragma once

#include "core/plan/plan.h"
#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

/// The steps of a recovery or a restore as a plan: one plan step for each step of the picture, in the same order. Pure.
/// `stamp` goes into the names of directories that are kept: "20261123-101500".
///
/// Until the cluster has a leader, a failure ends the run; afterwards most failures are warnings. A restore cannot be cancelled from the
/// first stop of Patroni until there is a leader again, and is undone if it fails before the copy has replaced the data directory.
[[nodiscard]] Plan planRecovery(const Project &project, const RecoveryPicture &picture, const QString &stamp);

/// Where a finished step has put data that it replaced or restored, as "pg1:/path"; "" = nowhere.
[[nodiscard]] QString keptBy(const RecoveryStep &step, const Project &project, const RestoreOrder &order,
                             const QString &stamp);

} // namespace howdah
