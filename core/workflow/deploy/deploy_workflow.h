#pragma once

#include "core/base/task_table.h"
#include "core/workflow/deploy/converging_workflow.h"
#include "core/workflow/deploy/secret_changes.h"

namespace howdah {

/// Makes the hosts match the project. Rotating a password, a certificate or the CA is a deployment with new secrets.
class DeployWorkflow final : public ConvergingWorkflow {
public:
    /// The store is used only to save `changes`, and to finish a rotation.
    explicit DeployWorkflow(std::shared_ptr<SecretStore> store, SecretChanges changes = {})
        : store_(std::move(store)), changes_(std::move(changes))
    {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] Result<> confirm(const Prepared &reviewed, const Prepared &current) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] QStringList reductions(const Prepared &prepared) const override;
    void observe(const Prepared &prepared, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Result<> beforeRun(const Prepared &prepared) override;
    void announce(const Prepared &prepared, const ClusterSession &session, const std::stop_token &stop) override;

    /// What the user must do once the deployment has succeeded; "" = nothing.
    [[nodiscard]] Advice nextStep() const;
    /// Whether that is a second deployment, because disks have changed their size.
    [[nodiscard]] bool hasResizedDisks() const { return hasResizedDisks_; }

private:
    [[nodiscard]] SurveyOptions surveyOptions() const override;
    [[nodiscard]] Plan remainingPlan(const Prepared &prepared, const ClusterFacts &facts) override;
    [[nodiscard]] Result<> converged(const Snapshot &snapshot, const ClusterSession &session,
                                     const std::stop_token &stop) override;

    const std::shared_ptr<SecretStore> store_;
    const SecretChanges changes_;
    Advice nextStep_;
    Advice exposed_;
    bool hasResizedDisks_ = false;
};

} // namespace howdah
