#pragma once

#include "core/facts/facts.h"
#include "core/project/services.h"

#include <vector>

namespace howdah {

/// A TCP port at which a host is to serve.
struct NeededPort {
    PortUser user = PortUser::Postgres;
    int port = 0;
    QStringList bound{}; ///< where the service will listen; empty = at every address
};

/// Every port of the host's services.
[[nodiscard]] std::vector<NeededPort> neededPorts(const Project &project, const Host &host, const HostFacts &facts);

/// Whether preflight tests the connection from this host.
[[nodiscard]] bool isProbedFrom(const NeededPort &port, const Project &project, const Host &host);

/// Does who listens there listen at every address?
[[nodiscard]] bool isWildcard(const QString &address);

} // namespace howdah
