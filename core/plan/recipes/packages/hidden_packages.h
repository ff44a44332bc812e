#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Some systems have packages that an installation does not see before somebody switches a module off or a repository on.
void showHiddenPackages(const PlanContext &context, const Host &host, StepBuilder &step);

/// Defines the shell function developer_repository, which prints the host's name for CRB, PowerTools or CodeReady Builder, or nothing.
[[nodiscard]] QString developerRepositoryFunction();

} // namespace howdah
