#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// One HAProxy service of a host. Each cluster has its own, so that a reload affects no other cluster.
struct HaproxyInstance {
    QString unit;     ///< "haproxy.service", "haproxy_prod.service"
    QString config;   ///< "/etc/haproxy/haproxy.cfg", "/etc/haproxy/haproxy_prod.cfg"
    QString unitFile; ///< "" for the package's instance
    QString socket;   ///< for statistics; for the package's instance as its configuration says, so it may be ""
    bool isPackaged = false;
    /// The cluster whose configuration file is on the host. "" = Howdah did not write the file, or there is none.
    QString cluster{};
};

/// The names of the package's instance and of a cluster's separate instance, whether or not a host has them.
[[nodiscard]] HaproxyInstance packagedHaproxy();
[[nodiscard]] HaproxyInstance separateHaproxy(const QString &cluster);

/// Adds what haproxyInstance() and otherHaproxyInstances() read, and the statistics of the cluster's instance.
void askForHaproxy(const QString &cluster, FactRequest &request);

/// The instance that the cluster has on this host, or that a deployment would give it: `cluster` of the result tells which.
/// A cluster keeps the instance that it has. Otherwise it gets the package's if that is unused, or else a separate one.
[[nodiscard]] HaproxyInstance haproxyInstance(const QString &cluster, const HostFacts &facts);

/// The configured instances, running or not, of other clusters and of the host's administrator.
[[nodiscard]] std::vector<HaproxyInstance> otherHaproxyInstances(const QString &cluster, const HostFacts &facts);

/// The text of the instance's configuration files. It may contain a password.
[[nodiscard]] QString haproxyConfigText(const HaproxyInstance &instance, const HostFacts &facts);

/// The addresses at which the instance is configured to listen on this TCP port. "*" = all.
[[nodiscard]] QStringList haproxyAddressesOn(int port, const HaproxyInstance &instance, const HostFacts &facts);

} // namespace howdah
