#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Tests new repository settings of a running cluster on every member, and creates the stanza in a new location.
/// A member whose configuration named an unusable repository would stop archiving.
void planRepositoryChange(const PlanContext &context, PlanBuilder &plan);

/// The steps that must finish before any member's pgbackrest.conf is written.
[[nodiscard]] QStringList repositoryChangeSteps(const PlanContext &context);

/// Whether every member will have a pgBackRest with stable block incremental backups. The answer is the same before and after the packages
/// are installed, so that a deployment converges.
[[nodiscard]] bool usesBlockIncremental(const PlanContext &context);

} // namespace howdah
