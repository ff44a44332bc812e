#pragma once

#include "core/project/file/yaml_value.h"

namespace howdah {

/// What the keys mean that a format 1 project omits.
enum class OmittedKeys {
    NewDefaults,   ///< for a file or a kit: the default, unless a running cluster could not take it
    FormerDefaults ///< for a deployment record: the value that the cluster got
};

/// A format 1 document in format 2. Stated values and their positions stay, and so do mistakes, which the reader reports.
[[nodiscard]] YamlValue upgradeFormat1(YamlValue document, OmittedKeys omitted);

} // namespace howdah
