#pragma once

#include "app/howdahctl/commands/asked_cluster.h"

namespace howdah::ctl {

/// Those of the last 30 days, as text.
void printIncidents(const Asked &asked);

[[nodiscard]] int showIncidents(const CommonOptions &common);
[[nodiscard]] int acknowledgeLosses(const CommonOptions &common);

} // namespace howdah::ctl
