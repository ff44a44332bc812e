#pragma once

#include "core/project/project.h"
#include "core/secrets/secret_store.h"

#include <QDateTime>

namespace howdah {

/// The content of a recovery kit: what another computer needs to manage or rebuild a cluster.
struct Kit {
    Project project; ///< the setting of each included file holds its name in `files`, not a path
    Secrets secrets;
    QMap<QString, QByteArray> files;
    QDateTime saved; ///< UTC
    bool operator==(const Kit &) const = default;
};

/// The settings of the project that name a local file for the kit, by the fixed name that the file has there.
[[nodiscard]] QMap<QString, QString *> kitFileSettings(Project &project);

/// Reads the local files that the project names. Error: Io.
[[nodiscard]] Result<Kit> collectKit(const Project &project, const Secrets &secrets, const QDateTime &now);

/// What another computer needs in addition to the kit, one phrase each.
[[nodiscard]] QStringList notIncludedIn(const Kit &kit);

/// The plain text of a kit file. templates/documents/runbook.html has a second reader.
[[nodiscard]] Secret formatKit(const Kit &kit);
/// `where` names the file in messages. Errors: Parse, and those of parseProject().
[[nodiscard]] Result<Kit> parseKit(const Secret &text, const QString &where);

} // namespace howdah
