#pragma once

#include "core/base/result.h"
#include "core/project/project.h"

namespace howdah {

/// A setting of the project that names a file or folder on this computer.
struct LocalFile {
    QString key;             ///< "backup.s3.ca_file"
    QString *path = nullptr; ///< in the project
    QString kitName{};       ///< in a recovery kit; "" = the project does not use it, or no kit includes it
};

/// All such settings, also those that are empty.
[[nodiscard]] std::vector<LocalFile> localFilesOf(Project &project);

/// `key` names the setting in an error.
[[nodiscard]] Result<QByteArray> readLocalFile(const QString &path, const QString &key);

} // namespace howdah
