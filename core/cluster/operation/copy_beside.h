#pragma once

#include "core/remote/command.h"

namespace howdah {

/// On the host of a replica: renames its data directory and lets Patroni copy it anew. Prints what the old one is called by then.
/// Changes nothing when the member has become leader; when there is no room for both (the copy is taken for as large as what is there,
/// and for at least so many bytes); or when parts of the data lie elsewhere (tablespaces, a linked pg_wal): a copy would write over those.
/// Patroni runs again at the end, whatever happens to the connection meanwhile.
[[nodiscard]] Command copyBesideOldData(const QString &data, const QString &unit, qint64 atLeast);

} // namespace howdah
