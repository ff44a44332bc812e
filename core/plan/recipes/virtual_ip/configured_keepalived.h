#pragma once

#include "core/facts/facts.h"
#include "core/project/availability/virtual_ip.h"

namespace howdah {

/// The package's own service, which Howdah does not use.
inline constexpr QLatin1String packagedKeepalivedUnit("keepalived.service");

/// What the cluster's configuration file on a host says. Empty if there is none.
struct ConfiguredKeepalived {
    QString address;
    int prefix = 0;
    QString interface;
    int routerId = 0;
    QMap<QString, QString> peers; ///< host name → address
};

[[nodiscard]] ConfiguredKeepalived configuredKeepalived(const Project &project, const HostFacts &facts);

/// For the plan of a removal, which stops keepalived on that host first: the host no longer counts as a peer, or as a user of the address.
void forgetVrrpPeer(const Project &project, const QString &host, ClusterFacts &facts);

/// The host's own address in the subnet of the virtual IP address: the source of its advertisements. nullopt if it has none.
[[nodiscard]] std::optional<InterfaceAddress> vrrpEndpoint(const Project &project, const HostFacts &facts);

/// Host name → endpoint, of the other load balancers. Empty unless the project has a virtual IP address and `host` is a load balancer.
[[nodiscard]] QMap<QString, InterfaceAddress> vrrpPeers(const Project &project, const Host &host,
                                                        const ClusterFacts &facts);

[[nodiscard]] bool runsKeepalived(const Project &project, const HostFacts &facts);

} // namespace howdah
