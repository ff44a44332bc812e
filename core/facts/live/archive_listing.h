#pragma once

#include "core/facts/live/health_facts.h"

#include <QMap>

namespace howdah {

using CheckOutput = QMap<QByteArray, QStringList>; ///< the lines of check_repository.sh by keyword

/// Finds the WAL that recovery would request between the newest backup and the primary's position and that the archive lacks. Files that
/// still wait to be archived are not expected. Pure.
[[nodiscard]] ArchiveCheck checkArchive(const CheckOutput &listing);

} // namespace howdah
