#pragma once

#include "core/plan/context.h"
#include "core/plan/plan.h"

namespace howdah {

/// A value of a cluster from an earlier release that a new default would replace. Defaults that cannot slow, queue, refuse or reset
/// anything are listed only if they would replace a value that was set by hand.
struct FormerValue {
    QString key;    ///< of the project file
    QString value;  ///< as that file states it
    QString effect; ///< of the new default; "" if the value was set by hand
    std::function<void(Project &)> keep;

    [[nodiscard]] bool isSetByHand() const { return effect.isEmpty(); }
    /// "patroni.self_fencing: false"
    [[nodiscard]] QString setting() const { return key + QStringLiteral(": ") + value; }
};

/// Once this release has begun a deployment to the cluster, only those that the deployment has kept remain. `facts` may lack hosts. Pure.
[[nodiscard]] std::vector<FormerValue> formerValues(const Project &project, const ClusterFacts &facts);

/// Blocks the plan while it would replace a value that was set by hand, and adds a loss for each other one.
void guardFormerValues(const PlanContext &context, Plan &plan);

/// The name that confirms `peril` if all its losses are former defaults, and otherwise "". A deployment of two sites types it for the other one.
[[nodiscard]] QString nameForNewDefaults(const Peril &peril);

} // namespace howdah
