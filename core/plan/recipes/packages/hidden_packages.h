#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Some systems have packages that an installation does not see before somebody switches a module off or a repository on.
void showHiddenPackages(const PlanContext &context, const Host &host, StepBuilder &step);

} // namespace howdah
