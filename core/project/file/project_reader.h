#pragma once

#include "core/project/file/project_reading.h"
#include "core/project/file/yaml_value.h"

namespace howdah {

/// A document of the current format.
[[nodiscard]] ProjectReading readProjectDocument(const YamlValue &document, const QString &fileName);

} // namespace howdah
