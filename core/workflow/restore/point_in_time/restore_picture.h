#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

/// What takes a cluster that lives back to a moment. A copy is made beside the data of one member while the cluster serves on, and replayed to
/// the moment: until that has worked, nothing is changed. Then the copy takes the place of the data, leads on a timeline of its own, and is
/// backed up; the others are copied from it. What every member had is renamed, and stays on its disk.
///
/// Pure. `facts`: with the backups and the mounts, as watchRequest() asks for them with Look::Repository. `now`: UTC, for moments that are yet to come.
[[nodiscard]] RecoveryPicture restorePicture(const Project &project, const ClusterFacts &facts, RestoreOrder order,
                                             const QDateTime &now);

/// 0 if it is not known.
[[nodiscard]] int leaderTimeline(const ClusterStatus &status, const ClusterFacts &facts);

} // namespace howdah
