#pragma once

#include "core/plan/planner.h"
#include "core/preflight/ports/port_matrix.h"
#include "core/preflight/preflight_item.h"

namespace howdah {

/// Has dnf work out the installation that the plan will make, from the sources that the plan will add. Nothing is installed: what it says against
/// it, in its own words, would come in the middle of a deployment else.
[[nodiscard]] std::vector<PreflightItem> probePackages(const Project &project, const ClusterFacts &facts,
                                                       const PlanInputs &inputs, const HostTransports &transports,
                                                       std::stop_token stop);

} // namespace howdah
