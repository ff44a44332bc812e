#pragma once

#include "core/plan/needed_ports.h"
#include "core/resource/change.h"

namespace howdah {

/// The other HAProxy instance that has this port of the cluster's HAProxy, or will take it when it is started: "cluster prod",
/// "haproxy.service"; "" = none. HAProxy binds with SO_REUSEPORT, so both would start, and each would get some of the other's clients.
[[nodiscard]] QString otherHaproxyOn(const NeededPort &port, const QString &cluster, const HostFacts &facts);

/// The project's settings, with each port that clashes replaced by one that is free on all load balancers in `facts`.
[[nodiscard]] HaproxySettings withFreeHaproxyPorts(const Project &project, const ClusterFacts &facts);

/// Names the owners of the ports, and suggests free ones. Absent if no port clashes on this host.
[[nodiscard]] std::optional<Error> portClashError(const Project &project, const Host &host, const ClusterFacts &facts);

enum class SharedEffect {
    NewPackage,     ///< the haproxy package is replaced, and no service is restarted
    PackageRestart, ///< the package may be replaced, and then restarts haproxy.service
    Reboot,
};

/// What a change of the host means for its other running HAProxy instances.
[[nodiscard]] std::vector<Note> sharedBalancerNotes(const QString &cluster, const HostFacts &facts,
                                                    SharedEffect effect);

} // namespace howdah
