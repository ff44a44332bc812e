#pragma once

#include "core/base/error.h"
#include "core/project/project.h"

namespace howdah {

// backup.options: further options of pgBackRest. A key is an option, or COMMAND.OPTION for one command.

/// Why entries cannot be used. An invalid value would stop WAL archiving, so only known options are accepted.
[[nodiscard]] std::vector<Error> refusedBackupOptions(const Project &project);

/// The lines of pgbackrest.conf, by the name of their section. Those of the stanza take precedence over Howdah's global ones.
[[nodiscard]] QMap<QString, QString> backupOptionLines(const Project &project);

/// What the project sets for this command; "" = nothing.
[[nodiscard]] QString backupOption(const Project &project, const QString &command, const QString &name);

} // namespace howdah
