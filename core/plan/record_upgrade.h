#pragma once

#include "core/plan/context.h"

namespace howdah {

/// ClusterRecord::managed for a record of release 0.10.0 or earlier, which lacks it. It is inferred from the revisions.
[[nodiscard]] QStringList inferManagedEntries(const PlanContext &context, const ClusterRecord &record);

} // namespace howdah
