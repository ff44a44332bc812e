#pragma once

#include "core/cluster/alerts/alerts.h"
#include "core/workflow/cluster_session.h"

namespace howdah {

/// The problems that `status` reports at one moment, except for lost commits, which say nothing about the present state.
struct StatusVerdict {
    bool hasLeader = false;
    std::vector<Alert> problems{};
    ClusterStatus status{};
    ClusterFacts facts{};
};

[[nodiscard]] StatusVerdict statusVerdict(const Project &project, ClusterSession &session, const std::stop_token &stop);

/// Those of `now` that a run has caused. A cluster that had no leader shows its older problems only afterward, so then only those count
/// that a configuration can cause. Pure.
[[nodiscard]] std::vector<Alert> causedProblems(const StatusVerdict &before, const StatusVerdict &now);

/// "what (cause)", a line each.
[[nodiscard]] QString problemLines(const std::vector<Alert> &problems);

} // namespace howdah
