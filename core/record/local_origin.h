#pragma once

#include "core/record/project_origin.h"

#include <limits>

namespace howdah {

/// For ProjectOrigin::overwriteUpTo.
inline constexpr int everyRevision = std::numeric_limits<int>::max();

/// Reads what this computer remembers about the file ("" = not saved), and the file's git history if it has one.
[[nodiscard]] ProjectOrigin originOf(const QString &projectId, const QString &file);

/// Remembers that the file is based on this revision. A failure is ignored: the next deployment then infers the revision.
void rememberRevision(const QString &projectId, const QString &file, const QString &revisionId);

/// Has this computer begun a deployment of the project, or pulled it from a cluster?
[[nodiscard]] bool remembersRevision(const QString &projectId);

/// Where files from the hosts are stored for this project.
[[nodiscard]] QString pulledFilesFolder(const QString &projectId);

} // namespace howdah
