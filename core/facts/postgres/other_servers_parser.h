#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"

namespace howdah {

/// Records of name, port, data directory, start, runs, has data, databases.
[[nodiscard]] Result<std::vector<PackagedCluster>> parsePackagedClusters(const QByteArray &body);

/// Records of process id, directory and unit: they complete the listeners of these processes.
void addPortHolders(const QByteArray &body, std::vector<Listener> &listeners);

} // namespace howdah
