#pragma once

#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// Sets isWritable, isRoleUnread and takesWrites from what each server reports, whatever its role in the DCS. Pure.
void addWriters(ClusterStatus &status, const ClusterFacts &facts, int postgresPort);

/// The members with takesWrites.
[[nodiscard]] QStringList secondWriters(const ClusterStatus &status);

} // namespace howdah
