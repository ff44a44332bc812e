#pragma once

#include "core/cluster/operation/condition_table.h"

namespace howdah {

/// One interruption of service that an operation causes.
struct OperationIntent {
    OperationClass kind = OperationClass::Repair;
    QString member{};                   ///< that is restarted, or is the leader before a switchover
    QString candidate{};                ///< of a switchover; "" = Patroni chooses
    std::optional<ServiceId> service{}; ///< of a stop; absent = all services of the host `member`
};

/// A condition of the cluster that matters for an operation.
struct Condition {
    Gate gate = Gate::Allow;
    QString name; ///< of the alert, or like one: "last-running-member"
    QString host; ///< "" = the cluster
    QString what; ///< a sentence
    Advice next{};
    QString downtime{}; ///< if the operation is sure to cause it: "Writes stop until pg3 is back"
};

/// Strictest first. `alerts` are those of `input`. Pure.
[[nodiscard]] std::vector<Condition> conditionsFor(const OperationIntent &intent, const AlertInput &input,
                                                   const std::vector<Alert> &alerts);

/// Replaces advice that names an operation which would be refused, or would require confirmation.
void withdrawUnsafeAdvice(const AlertInput &input, std::vector<Alert> &alerts);

/// The load balancers that route to the leader, but could not route to this member. A switchover is no worse for one that routes to neither.
[[nodiscard]] QStringList balancersWithoutRoute(const ClusterStatus &status, const QString &member);

/// By its own report, or by the leader's.
[[nodiscard]] bool isNotStreaming(const MemberStatus &member);

} // namespace howdah
