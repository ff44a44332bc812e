#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Returns a host to service. Only that host must answer. It deploys what the host has missed if that is possible, and otherwise only starts
/// the services.
class ReturnWorkflow final : public Workflow {
public:
    explicit ReturnWorkflow(QString host, bool onlyStarts = false) : host_(std::move(host)), onlyStarts_(onlyStarts) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Result<> confirm(const Prepared &reviewed, const Prepared &current) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    /// The error says why the services are only started.
    [[nodiscard]] Result<Plan> missedDeployment(const Snapshot &snapshot) const;

    const QString host_;
    const bool onlyStarts_;
    std::optional<Error> inputFault_;
};

} // namespace howdah
