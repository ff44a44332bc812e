#pragma once

#include "core/project/file/field.h"
#include "core/project/file/yaml_value.h"

namespace howdah {

/// The section "patroni". The result refers to the argument.
[[nodiscard]] Fields patroniFields(PatroniSettings &patroni);

/// A time that the file states is never shortened, even if it equals the default. `patroni` was read from `document`.
void keepStatedTiming(const YamlValue &document, PatroniSettings &patroni);

} // namespace howdah
