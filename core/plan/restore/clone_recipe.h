#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Whether this deployment restores backup.source: the project is a clone, and no member has data yet.
[[nodiscard]] bool clonesSource(const PlanContext &context);

/// Adds what planClone() and refusalOfCloneHosts() read from a PostgreSQL host.
void askForClone(const Project &project, FactRequest &request);

/// Why these hosts cannot become the project's clone: they have data, or belong to the source.
[[nodiscard]] std::optional<Error> refusalOfCloneHosts(const Project &project, const ClusterFacts &facts);

void planClone(const PlanContext &context, PlanBuilder &plan); ///< <leader>/restore

} // namespace howdah
