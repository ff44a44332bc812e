#pragma once

#include "core/preflight/fact_checks.h"
#include "core/preflight/ports/port_matrix.h"

namespace howdah {

/// Compares each member, and each host that is to become one, with the leader. Items of check "member"; none before a server runs.
[[nodiscard]] std::vector<PreflightItem> probeMembers(const PreflightInput &input, const HostTransports &transports,
                                                      const std::stop_token &stop);

} // namespace howdah
