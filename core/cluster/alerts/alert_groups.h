#pragma once

#include "core/cluster/alerts/alerts.h"

namespace howdah {

/// One cause, with its consequences. The indexes are those of the list that was grouped.
struct AlertGroup {
    AlertLevel level = AlertLevel::Notice; ///< the worst of its alerts
    QString headline;                      ///< the failed thing, and its effect on clients
    QString cause;                         ///< may be empty, except for an outage
    FailedPart component = FailedPart::Unknown;
    QStringList hosts;               ///< on which the component has failed; empty if that is unknown
    std::vector<std::size_t> alerts; ///< the same alert on one or more hosts; the first gives the advice
    std::vector<std::size_t> consequences;
};

/// Worst first, and a cause before what it can cause. Pure.
[[nodiscard]] std::vector<AlertGroup> groupsOf(const std::vector<Alert> &alerts, const ClusterStatus &status);

/// The command for the alert's one action; empty if Howdah has none.
[[nodiscard]] Advice commandFor(const Alert &alert);

[[nodiscard]] QJsonArray toJson(const std::vector<AlertGroup> &groups, const std::vector<Alert> &alerts);

} // namespace howdah
