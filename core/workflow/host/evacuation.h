#pragma once

#include "core/cluster/operation/operation.h"
#include "core/plan/context.h"

namespace howdah {

/// What must move away from a host before a step stops its services.
struct Evacuation {
    const Host &host;
    QString step;
    bool stopsMember = false; ///< its PostgreSQL is running, and is not the only one
    bool stopsEtcd = false;   ///< likewise its etcd
    Secret restPassword{};
    std::vector<Change> checks{}; ///< run first
    /// Of a host that is the leader now. Absent: Patroni chooses the candidate when the time has come.
    std::optional<Switchover> switchover{};
    bool staysDown = false; ///< the step does not start the member again
};

/// Moves the leader, the readers and the leader of etcd away. A member that has become the leader since the plan was made is switched over too.
/// Does nothing if the plan lacks the step.
void evacuate(Plan &plan, const PlanContext &context, const Evacuation &evacuation);

/// For Evacuation::checks: every other member, and every etcd member, is healthy.
[[nodiscard]] Change requireOtherMembers(const PlanContext &context, const Host &host);
[[nodiscard]] Change requireAllEtcdMembers(const Project &project);

/// From the member's own configuration, so that no secrets are needed.
[[nodiscard]] Secret configuredRestPassword(const PlanContext &context, const Host &member);

} // namespace howdah
