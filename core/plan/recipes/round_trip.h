#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/project/availability/effective_patroni.h"

namespace howdah {

/// For each member that can be the leader, a command that measures how long its synchronous commits would wait for the network.
/// Empty without synchronous replication. The commands change nothing, and need no package of the cluster.
[[nodiscard]] std::vector<Trial> roundTripTrials(const Project &project, const PatroniEnvironment &environment = {});

/// The slowest pair of members, if it takes more than 5 ms. `output` is that of those commands; other lines are ignored.
[[nodiscard]] std::optional<Note> roundTripWarning(const QByteArray &output);

/// Adds the trials if the deployment adds a member, or changes which standbys commits wait for.
void planRoundTripTrials(const PlanContext &context, PlanBuilder &plan);

} // namespace howdah
