#pragma once

#include "core/plan/context.h"
#include "core/render/yaml.h"
#include "core/resource/change.h"

namespace howdah {

/// Patroni's tags of a member: those that the project has a key for, as it says; further ones as somebody has set them on the host.
[[nodiscard]] YamlNode::Map memberTags(const PlanContext &context, const Host &member);

/// Which of the first somebody has set on the host alone, so that they go.
[[nodiscard]] std::vector<Note> lostTags(const PlanContext &context, const Host &member);

} // namespace howdah
