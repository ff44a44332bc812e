#pragma once

#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// Adds the backups and the archived WAL of each repository, as `pgbackrest info` reports them. Pure.
void addRepositoryStatus(ClusterStatus &status, const Project &project, const ClusterFacts &facts);

} // namespace howdah
