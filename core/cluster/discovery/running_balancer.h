#pragma once

#include "core/cluster/discovery/running_cluster.h"

namespace howdah {

/// Completes a running cluster by what one of its `possibleBalancers` has answered. If that host's haproxy.cfg is the cluster's, it becomes a
/// host of the project, with the ports of that file; else it stays a client. No secret is taken. Pure.
void takeBalancer(RunningCluster &running, const QString &address, const HostFacts &facts, const FileFact &haproxyFile);

} // namespace howdah
