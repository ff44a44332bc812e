#pragma once

#include "core/plan/context.h"
#include "core/project/file/yaml_value.h"

namespace howdah {

/// What stands in the member's file of Patroni now; Null where there is none yet.
[[nodiscard]] YamlValue configuredPatroni(const PlanContext &context, const Host &member);

/// Whether the member's present Patroni unit loads softdog.
[[nodiscard]] bool loadsSoftdog(const PlanContext &context, const Host &member);

} // namespace howdah
