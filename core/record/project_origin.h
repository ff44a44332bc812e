#pragma once

#include <QStringList>

namespace howdah {

/// What this computer knows about the origin of a project file. It decides which revisions on the hosts the user has seen.
struct ProjectOrigin {
    QString file{};         ///< absolute; "" = the project is not saved
    QString author{};       ///< the same for every deployment from one home directory, and for all runs of a pipeline
    QString seenRevision{}; ///< id of the revision that this file last deployed or pulled; "" = none
    QStringList versions{}; ///< digestOf() each committed version of the file
    int overwriteUpTo = 0;  ///< the user chose to overwrite the revisions up to this number
    bool operator==(const ProjectOrigin &) const = default;
};

} // namespace howdah
