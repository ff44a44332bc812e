#pragma once

#include "core/preflight/ports/port_matrix.h"

namespace howdah {

/// Would the server that is installed start with the project's parameters? Its own programs read each of them, as no table of ours knows a
/// time zone, a list of schemas, or what a vendor has built in. Items of check "parameters", for the first member that has the server; nothing
/// before it is installed. Extensions' parameters are known to their libraries alone.
[[nodiscard]] std::vector<PreflightItem> probeSettings(const Project &project, const ClusterFacts &facts,
                                                       const HostTransports &transports, std::stop_token stop);

} // namespace howdah
