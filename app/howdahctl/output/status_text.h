#pragma once

#include "core/cluster/alerts/alerts.h"
#include "core/facts/postgres/unmet_settings.h"

#include <QString>

namespace howdah::ctl {

/// What is worth telling, worst first, each with its cause and what to do; "" when there is nothing.
[[nodiscard]] QString alertText(const std::vector<Alert> &alerts, const ClusterStatus &status);
/// Members, quorum, load balancers, backups and connection strings, as people read them.
[[nodiscard]] QString statusText(const Project &project, const ClusterStatus &status, bool isHealthy,
                                 const ClusterFacts &facts = {});

/// What PostgreSQL does not go by, and why, and whose was not seen; "" = all go by everything.
[[nodiscard]] QString settingsText(const SettingsSeen &settings);

} // namespace howdah::ctl
