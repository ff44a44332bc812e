#pragma once

#include "core/facts/facts.h"
#include "core/resource/change.h"

namespace howdah {

/// A regular file with this content. A file that Howdah wrote is not replaced if only its comment lines differ.
struct ManagedFile {
    QString path;
    Secret content; ///< many of these files carry passwords; the type keeps all of them out of logs
    QString owner = QStringLiteral("root");
    QString group = QStringLiteral("root");
    int mode = 0644;
    /// A program and its options that take the new file for their last argument, "haproxy -c -f": where they fail, the old one stays.
    QString check{};
};

/// Files that belong together: laid down in one stream, each by write, fsync and rename. The original of a file that Howdah did not write is
/// kept first (originals.h).
/// Missing parent directories are made (root, 0755). The diffs of the change still hold secrets: the planner redacts them.
struct Files {
    std::vector<ManagedFile> files;
    /// Who writes them. Another than root where that account owns the directory: a link that it has left there would lead root anywhere.
    QString writer = QStringLiteral("root");

    [[nodiscard]] Check check(const HostFacts &facts) const;
};

/// Writes the files without keeping originals: for paths that only Howdah uses.
[[nodiscard]] Command writeFilesCommand(const std::vector<ManagedFile> &files);

} // namespace howdah
