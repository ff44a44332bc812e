#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// What the host needs in order to run the leader's databases, except what this deployment creates or makes unnecessary.
[[nodiscard]] std::vector<Requirement> requirementsOn(const PlanContext &context, const Host &host);

/// <host>/requirements: on a host that joins, after its packages are installed and before Patroni starts or a server is adopted.
void planRequirements(const PlanContext &context, PlanBuilder &plan);

/// For the step that switches over from the leader: the unlogged tables, and the critical differences of possible successors.
[[nodiscard]] std::vector<Note> switchoverNotes(const PlanContext &context);

} // namespace howdah
