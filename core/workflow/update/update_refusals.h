#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// An update takes away one host after another, and has old and new programs beside each other meanwhile: refuses it where the cluster would not
/// bear that.
void refuseUnsafeUpdate(const PlanContext &context, bool system, PlanBuilder &plan);

} // namespace howdah
