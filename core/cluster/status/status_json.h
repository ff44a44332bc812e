#pragma once

#include "core/cluster/alerts/alerts.h"

namespace howdah {

/// All that `status -o json` reports of the cluster itself. Pure.
[[nodiscard]] QJsonObject statusJson(const Project &project, const ClusterStatus &status,
                                     const std::vector<Alert> &alerts, const ClusterFacts &facts);

} // namespace howdah
