#pragma once

#include "core/protection/protection.h"

namespace howdah::ctl {

/// One line if everything is met; otherwise every line, with the actions. "" without lines.
[[nodiscard]] QString protectionText(const Protection &protection);

/// From the facts of a poll (Look::Repository). Hosts without facts are unreachable.
[[nodiscard]] Protection protectionFromFacts(const Project &project, const ClusterFacts &facts);

} // namespace howdah::ctl
