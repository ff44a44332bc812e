#pragma once

#include "core/cluster/operation/operation_parts.h"
#include "core/workflow/operation/operation_handler.h"

namespace howdah {

// Each operation has a file in this folder. These are their entry points, and what they share.

[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const Switchover &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const CancelSwitchover &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const Failover &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const Restart &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const RollingRestart &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const CancelRestart &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const Reload &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const Reinitialize &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const Pause &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const Resume &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const PatchConfig &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const ReleaseSlots &order);
[[nodiscard]] std::shared_ptr<const OperationHandler> makeHandler(const ServiceOrder &order);

/// The base of a handler, for an operation that leaves no choice open and has one request.
template <typename Order> class OrderHandler : public OperationHandler {
public:
    explicit OrderHandler(Order order) : order_(std::move(order)) {}

    [[nodiscard]] Operation decided(const ClusterStatus & /*status*/) const override { return order_; }
    [[nodiscard]] std::vector<Operation> turns(const ClusterStatus & /*status*/) const override { return {order_}; }

protected:
    const Order order_;
};

[[nodiscard]] OperationCall postCall(const QString &member, const QString &path, const QJsonObject &body = {});
[[nodiscard]] OperationCall deleteCall(const QString &member, const QString &path);
/// Changes the dynamic configuration through any member.
[[nodiscard]] OperationCall patchCall(const ClusterStatus &status, const QJsonObject &changes);

/// Why no request can be sent to that member; absent if one can.
[[nodiscard]] std::optional<Error> refusalOfUnlisted(const ClusterStatus &status, const QString &name);

/// For an operation that interrupts clients at that time; nothing if it is invalid.
void addScheduleWarning(OperationForecast &forecast, const QDateTime &at, const Project &project);

[[nodiscard]] bool acceptsConnections(const ClusterStatus &status, const QString &member);
/// Absent if its start time was not known before.
[[nodiscard]] std::optional<bool> hasStartedSince(const ClusterStatus &before, const ClusterStatus &now,
                                                  const QString &member);
[[nodiscard]] bool hasStartTime(const ClusterStatus &status, const QString &member);
/// The state of a wait, with what has happened to the leader meanwhile.
[[nodiscard]] WaitState withLeaderNews(WaitState::Kind kind, const ClusterStatus &before, const ClusterStatus &now);

[[nodiscard]] PlannedSilence silenceOfMember(const QString &member, const QString &leader);
/// An invalid time cancels the silence.
[[nodiscard]] PlannedSilence silenceOfScheduledSwitchover(const QDateTime &at);
[[nodiscard]] PlannedSilence silenceOfScheduledRestart(const QString &member, const QDateTime &at);

/// Appends a step that waits for a base backup, a rewind or a replay of any length.
void addReplicaWait(Plan &plan, const QString &member, const OperationContext &context);

} // namespace howdah
