#pragma once

#include "core/workflow/deploy/converging_workflow.h"

namespace howdah {

/// A rolling update to the newest packages; see planUpdate().
class UpdateWorkflow final : public ConvergingWorkflow {
public:
    /// `system`: every package, not only the cluster's. `scheduled`: it starts hours after the review. Another member may be the leader by
    /// then, so the steps may differ, but no version is installed that nobody has reviewed.
    UpdateWorkflow(bool system, bool scheduled) : system_(system), scheduled_(scheduled) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    /// Refreshes the hosts' package lists first. Waits for an election, and for an installation that an interrupted run left behind.
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Result<> confirm(const Prepared &reviewed, const Prepared &current) const override;

    [[nodiscard]] bool includesSystem() const { return system_; }

private:
    [[nodiscard]] SurveyOptions surveyOptions() const override;

    const bool system_;
    const bool scheduled_;
};

} // namespace howdah
