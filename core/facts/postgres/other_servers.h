#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// The clusters of Debian's postgresql-common that want this port, those apart whose data directory was asked for: they run on it, or take
/// it when the host boots.
[[nodiscard]] std::vector<PackagedCluster> rivalsFor(int port, const HostFacts &facts);

/// "PostgreSQL 17/main with the databases crm, shop in /var/lib/postgresql/17/main"
[[nodiscard]] QString describe(const PackagedCluster &cluster);

/// Who has this port although it is no server of a data directory that was asked for, as a person finds it: "PostgreSQL 17/main",
/// "docker-proxy (docker.service)". "" = nobody, or the host does not tell.
[[nodiscard]] QString strangerOn(int port, const QString &ownUnit, const HostFacts &facts);

} // namespace howdah
