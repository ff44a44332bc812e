#pragma once

#include "core/project/project.h"

namespace howdah {

/// With which a person opens a copy that stays on its host, looks into it, and closes it again. Howdah shows these lines and runs none.
/// What removes the copy is a comment: all lines may be pasted.
[[nodiscard]] QStringList waysIntoCopy(const Project &project, const QString &copy);

} // namespace howdah
