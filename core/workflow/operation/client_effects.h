#pragma once

#include "core/cluster/operation/operation.h"

namespace howdah {

/// forecast(), followed by what the operation does to open transactions, the pooler and readers. Pure.
[[nodiscard]] OperationForecast forecastForClients(const Operation &operation, const Project &project,
                                                   const ClusterStatus &status, const ClusterFacts &facts);

} // namespace howdah
