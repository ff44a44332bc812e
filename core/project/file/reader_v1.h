#pragma once

#include "core/project/file/project_reading.h"
#include "core/project/file/yaml_value.h"

namespace howdah {

/// A document of format version 1. Never changes once version 2 exists.
[[nodiscard]] ProjectReading readProjectV1(const YamlValue &document, const QString &fileName);

} // namespace howdah
