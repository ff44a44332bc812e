#pragma once

#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// Adds ClusterStatus::backupDisks. Call it when the status has the backups. Pure.
void addBackupDisks(ClusterStatus &status, const Project &project, const ClusterFacts &facts);

/// "/backup on lb1 has 3 GiB free; the backups need up to 1 GiB more"
[[nodiscard]] QString backupDiskText(const BackupDisk &disk);

} // namespace howdah
