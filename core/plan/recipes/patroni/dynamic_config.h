#pragma once

#include "core/plan/context.h"
#include "core/render/yaml.h"

namespace howdah {

/// Patroni's loop_wait while the members of a new cluster start. The last step of the deployment sets the project's value.
inline constexpr int bootstrapLoopWait = 2;

/// The dynamic configuration with which Patroni creates the cluster.
[[nodiscard]] YamlNode::Map bootstrapConfig(const PlanContext &context);

} // namespace howdah
