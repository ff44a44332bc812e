#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// output_plugin_libraries: the project's value, or else the cluster's with the plugins of all declared and existing slots. Empty if it is
/// not set and the default allows them all.
[[nodiscard]] QString wantedOutputPlugins(const Project &project, const ClusterFacts &hosts);

/// Whether the member's Patroni can drop that parameter even if the server knows it.
[[nodiscard]] bool dropsOutputPlugins(const PlanContext &context, const Host &member);

/// Sets the wanted value with ALTER SYSTEM, if the running server knows the parameter and has another value.
void setOutputPluginsOn(const PlanContext &context, const Host &member, StepBuilder &step);

/// Stores the wanted value in the DCS, unless it is there.
void storeOutputPlugins(const PlanContext &context, StepBuilder &step);

} // namespace howdah
