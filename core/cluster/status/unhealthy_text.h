#pragma once

#include "core/base/advice.h"
#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// Why it is not healthy, in one line: "pg3 is in archive recovery"; "" when it is.
[[nodiscard]] QString unhealthyText(const ClusterStatus &status);

/// What to do next about it, with `howdahctl` and the project's file.
[[nodiscard]] Advice unhealthyHint(const ClusterStatus &status, const QString &projectFile);

} // namespace howdah
