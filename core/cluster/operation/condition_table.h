#pragma once

#include "core/cluster/alerts/alerts.h"

namespace howdah {

/// What a condition of the cluster means for an operation. Each value is stricter than the one before it.
enum class Gate { Allow, Warn, Confirm, Refuse };

/// The row of a condition. Its columns depend on the operation, and on the member that the condition is about.
struct ConditionRow {
    Gate candidate = Gate::Allow;   ///< a switchover to that member
    Gate switchover = Gate::Allow;  ///< any other switchover
    Gate restarted = Gate::Allow;   ///< the restart of that member, while it works
    Gate restart = Gate::Allow;     ///< the restart of another working member
    Gate maintenance = Gate::Allow; ///< an operation on all members
};

enum class OperationClass {
    Repair,   ///< always available
    Harmless, ///< interrupts no member of this cluster
    Switchover,
    Restart,
    Stop,    ///< of one service: as Restart, but never refused
    TakeOut, ///< of a whole host: as Restart, and the host must be able to come back
    Maintenance
};

/// The conditions that are no alert.
enum class MemberCondition {
    NotStreaming,
    NotRouted,     ///< see balancersWithoutRoute()
    LastRunning,   ///< every other member is down
    SharesFailure, ///< it has pending settings, and another member fails to start
    // The effects of a stop.
    LosesQuorum,  ///< because another etcd member is down
    NoSuccessor,  ///< no other member could be the leader
    NoRedundancy, ///< the project has no other member, or no etcd member to spare
    StopsWrites,  ///< in strict synchronous mode
    LastBalancer,
    LastReplica,
};

[[nodiscard]] ConditionRow conditionRow(AlertKind kind);
[[nodiscard]] ConditionRow conditionRow(MemberCondition condition);
/// By TaskRow::name. A test requires a class for each workflow.
[[nodiscard]] std::optional<OperationClass> operationClassOf(QStringView name);

} // namespace howdah
