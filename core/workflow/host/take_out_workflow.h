#pragma once

#include "core/facts/host/out_of_service.h"
#include "core/workflow/workflow.h"

namespace howdah {

/// Moves everything away from a host, stops the cluster's services there, and keeps them stopped until ReturnWorkflow.
class TakeOutWorkflow final : public Workflow {
public:
    explicit TakeOutWorkflow(QString host) : host_(std::move(host)) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    const QString host_;
    ServiceEntry entry_;
    Switchover switchover_;
};

} // namespace howdah
