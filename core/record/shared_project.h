#pragma once

#include "core/project/local_files.h"

namespace howdah {

/// LocalFile::key → content, of the files that a deployment copies to the hosts.
using FileContents = QMap<QString, QByteArray>;

/// The part of a project that is the same for every user: no SSH settings, and no permission to erase a disk or stop a server. A local path
/// becomes "local file", followed by a checksum if `contents` has the file. Applying it twice changes nothing.
[[nodiscard]] Project sharedProject(Project project, const FileContents &contents = {});

/// Is this what sharedProject() puts in the place of a path?
[[nodiscard]] bool isPlaceholder(const QString &path);

} // namespace howdah
