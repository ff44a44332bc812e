#pragma once

#include "core/facts/member/site_facts.h"
#include "core/plan/context.h"
#include "core/project/availability/effective_patroni.h"

namespace howdah {

/// Of the members as they run now, and as the deployment would install them. `facts` may lack hosts. Pure.
[[nodiscard]] PatroniEnvironment plannedEnvironment(const Project &project, const ClusterFacts &facts,
                                                    const PlanInputs &inputs = {});

/// The settings that this deployment configures.
[[nodiscard]] PatroniSettings plannedPatroni(const PlanContext &context);
/// Those that it would configure if the site had that role.
[[nodiscard]] PatroniSettings plannedPatroni(const PlanContext &context, SiteRole role);

} // namespace howdah
