#pragma once

#include "core/plan/planner.h"

namespace howdah {

struct RemovalOrder {
    QString host;
    QString etcdTo{};           ///< another host of the project, which gets the etcd role; "" = none
    bool keepsEtcd = false;     ///< the host stays in the project, with only the etcd role
    bool isUnreachable = false; ///< the user accepts that nothing is stopped on the host if it does not answer
};

/// Removes the settings that name a host which is not, or no longer, a PostgreSQL host. `wasAdopted`: it had Host::adopt.
void forgetMember(Project &project, const QString &host, bool wasAdopted);

/// The project after the removal. Errors: Usage (the order does not fit the project), Blocked (the rest would be no valid cluster).
[[nodiscard]] Result<Project> projectAfter(const Project &project, const RemovalOrder &order);

/// Stops the host's member, deploys projectAfter(), and cleans the host up. It is blocked by everything that blocks that deployment, so
/// nothing is stopped in vain. `facts` are from cleanupRequest() for the host, if it answered, and from factRequest() of projectAfter() for
/// the others. Never empty. Pure.
[[nodiscard]] Plan planRemoval(const Project &project, const RemovalOrder &order, const ClusterFacts &facts,
                               const PlanInputs &inputs);

/// What the user should know before agreeing, a sentence or two each. Pure.
[[nodiscard]] QStringList removalEffects(const Project &project, const RemovalOrder &order, const ClusterFacts &facts);

/// The reduced durability, retention and access of that plan, which also deploys the project's other pending changes. Pure.
[[nodiscard]] QStringList removalReductions(const Project &project, const RemovalOrder &order,
                                            const ClusterFacts &facts, const Plan &plan);

} // namespace howdah
