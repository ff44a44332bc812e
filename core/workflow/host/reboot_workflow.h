#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Reboots hosts one at a time, each after everything has moved away from it. The leader and the virtual IP address move once each.
class RebootWorkflow final : public Workflow {
public:
    /// No hosts = all.
    explicit RebootWorkflow(QStringList hosts) : hosts_(std::move(hosts)) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    QStringList hosts_; ///< after decide(), in their order
    Switchover switchover_;
    std::vector<Note> sharedBalancers_;
};

} // namespace howdah
