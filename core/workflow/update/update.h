#pragma once

#include "core/plan/planner.h"

namespace howdah {

/// Has every host learn what its package sources offer by now. Nothing else changes.
[[nodiscard]] Plan planRefresh(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs);

/// Brings a running cluster to the newest packages of its hosts' sources: one host after another, the leader last, after it has handed over. Each
/// step names the versions, and ends when its host carries its part again. Empty: everything is up to date, and in force. With `system` all
/// packages, and a reboot where the host wants one and the project allows it. Pure; needs facts with candidates.
[[nodiscard]] Plan planUpdate(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs, bool system);

struct PackageUpdate {
    QString package;
    QString from; ///< "" = its installation was cut off
    QString to;
    QStringList hosts;
};

/// The cluster's packages that planUpdate() would bring.
[[nodiscard]] std::vector<PackageUpdate> packageUpdates(const Project &project, const ClusterFacts &facts);

} // namespace howdah
