#pragma once

#include "core/cluster/alerts/alerts.h"

namespace howdah {

/// Each layer depends on those before it, so an alert can only be the consequence of one in an earlier layer, or in the same
/// layer of the same host.
enum class Layer {
    Host,
    Network,
    Storage, ///< also a server that its member check has found stalled
    Etcd,
    Configuration,
    Patroni,
    Postgres,
    Election,
    Replication,
    Balancer,
    Pooler,
    None ///< not an outage
};

[[nodiscard]] Layer layerOf(const Alert &alert);
[[nodiscard]] FailedPart componentOf(const Alert &alert);
/// The hosts on which its component has failed; empty if that is unknown, or if the component is on no host.
[[nodiscard]] QStringList failedHostsOf(const Alert &alert);
[[nodiscard]] QString name(FailedPart component); ///< as in JSON: "postgresql"

/// For each alert, the index of the alert that is its first cause, which can be itself. Pure.
[[nodiscard]] std::vector<std::size_t> causesOf(const std::vector<Alert> &alerts, const ClusterStatus &status);

} // namespace howdah
