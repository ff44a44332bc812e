#pragma once

#include "core/project/project.h"
#include "core/remote/command.h"

namespace howdah {

/// Fails within 30 seconds if the repository does not answer. A backup would retry silently for many minutes.
[[nodiscard]] Command listRepository(const Project &project);
/// Starts the backup unit, follows its output, and waits for its end.
[[nodiscard]] Command startBackup(const Project &project, const QString &type);
/// The last lines of that unit's latest run.
[[nodiscard]] Command backupLog(const Project &project, const QString &type);
/// What the backup waits for after this line of startBackup(); "" = no change.
[[nodiscard]] QString backupProgress(const QString &line);

} // namespace howdah
