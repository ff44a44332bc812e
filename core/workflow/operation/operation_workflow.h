#pragma once

#include "core/workflow/operation/operation_handler.h"
#include "core/workflow/workflow.h"

namespace howdah {

struct OperationResult {
    OperationAnswer answer; ///< to the last request that was sent
    bool settled = false;   ///< the cluster shows the result
    QString open;           ///< see OperationHandler::leftOpen()
    QString leader;
};

/// A switchover, failover, restart, or any other Operation on a running cluster. Needs the REST API password among the inputs.
class OperationWorkflow final : public Workflow {
public:
    explicit OperationWorkflow(Operation operation) : operation_(std::move(operation)) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Result<> confirm(const Prepared &reviewed, const Prepared &current) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    /// Still sends the request, but does not wait for its result, so that the hosts are unlocked. From any thread.
    void stopWaiting() { abandon_.request_stop(); }
    /// Absent if the run was cancelled, or was refused before a request.
    [[nodiscard]] const std::optional<OperationResult> &result() const { return result_; }

private:
    Operation operation_;
    std::stop_source abandon_;
    std::optional<OperationResult> result_;
};

} // namespace howdah
