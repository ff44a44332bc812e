#pragma once

#include "core/cluster/status/cluster_status.h"

#include <QJsonArray>

namespace howdah {

/// From the annotations of a backup, which howdah/restore/point.py writes.
[[nodiscard]] std::vector<RestorePoint> restorePointsIn(const QJsonObject &annotations);

/// Those that the backups of `status` still lead to, newest first. A restore to a name takes the newest, so each name occurs once.
[[nodiscard]] std::vector<RestorePoint> restorePointsOf(const ClusterStatus &status);

/// `name`, `time` and `repository` of each point in each repository.
[[nodiscard]] QJsonArray restorePointsJson(const ClusterStatus &status);

} // namespace howdah
