#pragma once

#include "core/cluster/alerts/alerts.h"

namespace howdah {

/// The values are the exit codes of a Nagios plugin.
enum class NagiosState { Ok = 0, Warning = 1, Critical = 2, Unknown = 3 };

struct NagiosResult {
    NagiosState state = NagiosState::Unknown;
    QString
        line; ///< one line of under 1,024 bytes, which is the limit of NRPE 2; "|" occurs only before the performance data
};

/// `alerts` are those of alertsOf(), worst first.
[[nodiscard]] NagiosResult nagiosResult(const AlertInput &input, const std::vector<Alert> &alerts);

/// The check itself failed.
[[nodiscard]] NagiosResult nagiosFailure(const Error &error);

} // namespace howdah
