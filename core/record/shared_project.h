#pragma once

#include "core/project/project.h"

namespace howdah {

/// A setting of the project that names a file or folder on this computer.
struct LocalFile {
    QString key;             ///< "backup.s3.ca_file"
    QString *path = nullptr; ///< in the project
};

/// All such settings, also those that are empty.
[[nodiscard]] std::vector<LocalFile> localFilesOf(Project &project);

/// LocalFile::key → content, of the files that a deployment copies to the hosts.
using FileContents = QMap<QString, QByteArray>;

/// The part of a project that is the same for every user: no SSH settings, and no permission to erase a disk or stop a server. A local path
/// becomes "local file", followed by a checksum if `contents` has the file. Applying it twice changes nothing.
[[nodiscard]] Project sharedProject(Project project, const FileContents &contents = {});

/// Is this what sharedProject() puts in the place of a path?
[[nodiscard]] bool isPlaceholder(const QString &path);

} // namespace howdah
