#pragma once

#include "core/workflow/operation/operation_handler.h"

namespace howdah {

/// Sends the request once, and waits until the cluster shows the result. A lost or unclear answer is no failure: the cluster's state decides.
/// Runs on the member of OperationHandler::call(). Not for a rolling restart, which is a series of these.
[[nodiscard]] OperationRequest operationRequest(const Operation &operation, const OperationContext &context);

/// The steps of an operation that is not refused, with those that protect clients.
void appendOperation(Plan &plan, const Operation &operation, const OperationContext &context);
/// The same, before a step of the plan, and after those that it needs.
void insertOperationBefore(Plan &plan, const QString &step, const Operation &operation,
                           const OperationContext &context);

/// Refuses an operation that would stop a leader which was elected after the review.
[[nodiscard]] std::optional<Error> interruptsNewLeader(const Operation &operation, const QString &reviewed,
                                                       const QString &leader);

} // namespace howdah
