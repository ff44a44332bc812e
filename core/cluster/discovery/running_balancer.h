#pragma once

#include "core/cluster/discovery/running_cluster.h"

namespace howdah {

/// Completes a running cluster by what one of its `possibleBalancers` has answered to askForHaproxy(). If that host has an HAProxy instance
/// of the cluster, it becomes a host of the project, with the ports of that instance; else it stays a client. No secret is taken. Pure.
void takeBalancer(RunningCluster &running, const QString &address, const HostFacts &facts);

} // namespace howdah
