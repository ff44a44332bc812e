#pragma once

#include "core/facts/facts.h"
#include "core/project/services.h"

#include <set>
#include <vector>

namespace howdah {

/// A TCP port at which a host is to serve.
struct NeededPort {
    PortUser user = PortUser::Postgres;
    int port = 0;
    QStringList bound;   ///< where the service will listen; empty = at every address
    std::set<Role> from; ///< whose hosts must reach it; empty = it need only be free
};

/// Every port of the host's roles.
[[nodiscard]] std::vector<NeededPort> neededPorts(const Project &project, const Host &host, const HostFacts &facts);

/// Does who listens there listen at every address?
[[nodiscard]] bool isWildcard(const QString &address);

} // namespace howdah
