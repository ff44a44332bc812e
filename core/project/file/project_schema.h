#pragma once

#include <QJsonObject>

namespace howdah {

/// A JSON Schema (draft 7) of the project file: its keys, types, words and defaults. The rules of validate() are not in it.
[[nodiscard]] QJsonObject projectSchema();

} // namespace howdah
