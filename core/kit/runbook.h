#pragma once

#include "core/base/result.h"
#include "core/project/project.h"

namespace howdah {

/// One HTML page, in English and without secrets, on restoring the cluster's backups with plain pgBackRest. Pure.
/// Error: Usage if the project has no repository.
[[nodiscard]] Result<QString> runbookHtml(const Project &project);

} // namespace howdah
