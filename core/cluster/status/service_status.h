#pragma once

#include "core/facts/facts.h"
#include "core/project/services.h"

namespace howdah {

/// A service of the project on a host that answered.
struct ServiceStatus {
    QString host;
    ServiceId id = ServiceId::Patroni;
    QStringList units;
    int running = 0; ///< how many of its units
};

/// With the HAProxy instance that the cluster has on that host.
[[nodiscard]] QStringList unitsOn(const ClusterService &service, const Project &project, const HostFacts &facts);

[[nodiscard]] std::vector<ServiceStatus> serviceStatuses(const Project &project, const ClusterFacts &facts);

} // namespace howdah
