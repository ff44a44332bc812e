#pragma once

#include "core/project/project.h"

namespace howdah {

/// The keys of the project file whose value is not the default: "patroni.ttl", "postgres.parameters.work_mem". A list counts as one key.
/// The hosts, the repository type and `monitoring.alerting` have no default, and are not reported.
[[nodiscard]] QStringList customizedKeys(const Project &project);

} // namespace howdah
