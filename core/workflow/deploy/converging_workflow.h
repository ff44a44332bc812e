#pragma once

#include "core/cluster/proof.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/workflow/deploy/status_verdict.h"
#include "core/workflow/workflow.h"

namespace howdah {

/// What was verified after a deployment or an update. Each member is absent or empty if verification ended before it.
struct DeploymentResult {
    std::optional<Plan> left; ///< planned again afterwards; empty if the run worked
    std::optional<SettingsSeen> settings;
    std::optional<ClusterStatus> status;
    std::vector<Proof> proofs;     ///< one for each load balancer, and one for the virtual IP address
    std::vector<Alert> problems{}; ///< that `status` reports afterward; with any, the cluster is not verified
    ClusterFacts statusFacts{};    ///< from which they were found
};

/// A workflow that has succeeded when a new plan is empty, the cluster is healthy, and a write and a read pass through every load balancer.
class ConvergingWorkflow : public Workflow {
public:
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;
    [[nodiscard]] const DeploymentResult &result() const { return result_; }

protected:
    /// The facts that plan() needs.
    [[nodiscard]] virtual SurveyOptions surveyOptions() const = 0;
    /// What the run has left undone, by the facts after it. By default, a new plan.
    [[nodiscard]] virtual Plan remainingPlan(const Prepared &prepared, const ClusterFacts &facts);
    /// Called when the new plan is empty, while the hosts are still locked. The snapshot has the facts of that plan.
    [[nodiscard]] virtual Result<> converged(const Snapshot &snapshot, const ClusterSession &session,
                                             const std::stop_token &stop);
    /// From now on, a problem that `status` did not report before fails the verification.
    void setStatusBefore(StatusVerdict before) { before_ = std::move(before); }

private:
    [[nodiscard]] Result<> verifyStatus(const Prepared &prepared, ClusterSession &session, const std::stop_token &stop);
    [[nodiscard]] Result<ClusterFacts> awaitEmptyPlan(const Prepared &prepared, ClusterSession &session,
                                                      const std::stop_token &stop);
    [[nodiscard]] Result<> verifyService(const Project &project, const ClusterFacts &facts, ClusterSession &session,
                                         const std::stop_token &stop);

    std::optional<StatusVerdict> before_;
    DeploymentResult result_;
};

} // namespace howdah
