#pragma once

#include "core/cluster/tables/table_health.h"

namespace howdah {

/// Compares the sizes with an earlier reading on this computer, and stores them for later ones. PostgreSQL keeps no earlier sizes.
/// The base is the first reading. Then one reading a week is kept, and becomes the base when it is a week old.
/// A file that cannot be read or written leaves the growth unknown.
void addGrowth(TableHealth &health, const QString &projectId);

} // namespace howdah
