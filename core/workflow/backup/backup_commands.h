#pragma once

#include "core/project/repositories.h"
#include "core/remote/command.h"

namespace howdah {

/// Fails within 30 seconds if the repository does not answer. A backup would retry silently for many minutes.
[[nodiscard]] Command listRepository(const Project &project, int repository);
/// Starts the backup unit, follows its output, and waits for its end.
[[nodiscard]] Command startBackup(const Project &project, const QString &type, int repository);
/// The last lines of that unit's latest run.
[[nodiscard]] Command backupLog(const Project &project, const QString &type, int repository);
/// What the backup waits for after this line of startBackup(); "" = no change.
[[nodiscard]] QString backupProgress(const QString &line);

} // namespace howdah
