#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// The step "member-check" of each member. It also installs the program that archive_command and restore_command name.
void planMemberChecks(const PlanContext &context, PlanBuilder &plan);
void askForMemberCheck(const Project &project, FactRequest &request);

} // namespace howdah
