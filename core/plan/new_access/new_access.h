#pragma once

#include "core/plan/context.h"
#include "core/plan/new_access/new_logins.h"
#include "core/plan/plan.h"
#include "core/plan/recipes/users/access_state.h"

namespace howdah {

/// The rights once `project` is deployed. `applied` is what Howdah has set so far.
[[nodiscard]] RoleRights rightsAfter(RoleRights rights, const AccessState &applied, const Project &project);

/// With the rules that `project` would deploy.
[[nodiscard]] LoginPolicy loginPolicy(const Project &project, const ClusterFacts &facts, const RoleRights &rights);

/// What the deployment adds to the rules and rights that a running cluster has now.
[[nodiscard]] std::vector<NewLogins> newAccess(const PlanContext &context);

/// A sentence.
[[nodiscard]] QString newAccessText(const NewLogins &found);

/// If the plan opens a privileged role to clients, adds a loss on a running cluster, and a warning to a new one.
void guardPrivilegedAccess(const PlanContext &context, Plan &plan);

} // namespace howdah
