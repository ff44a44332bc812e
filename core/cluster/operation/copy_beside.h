#pragma once

#include "core/remote/command.h"

namespace howdah {

/// On the host of a replica: renames its data, WAL and tablespace directories, so that Patroni reinitializes it. Prints the new name.
/// Changes nothing if the member has become the leader, if a directory cannot be renamed, or if a filesystem has no space for both copies. The
/// new one is assumed to be as large as the old one, and at least `atLeast` bytes if all of it is on one filesystem.
/// Patroni runs again at the end, whatever happens to the connection meanwhile.
[[nodiscard]] Command copyBesideOldData(const QString &data, const QString &unit, qint64 atLeast);

} // namespace howdah
