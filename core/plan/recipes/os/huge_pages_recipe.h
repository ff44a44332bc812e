#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// <host>/huge-pages: lets the kernel allocate huge pages when PostgreSQL starts, as many as it asks for.
/// A fixed pool is not used: one that has become too small stays reserved while PostgreSQL takes as much normal memory again.
void planHugePages(const PlanContext &context, PlanBuilder &plan);

} // namespace howdah
