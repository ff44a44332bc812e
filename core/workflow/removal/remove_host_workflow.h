#pragma once

#include "core/workflow/deploy/deploy_workflow.h"
#include "core/workflow/removal/remove_host.h"

namespace howdah {

/// Removes a host; see planRemoval(). It runs on the project that still has the host. The caller saves projectAfter() once isRemoved(), so
/// that an interrupted removal can be repeated with the same project.
class RemoveHostWorkflow final : public Workflow {
public:
    RemoveHostWorkflow(RemovalOrder order, const std::shared_ptr<SecretStore> &store)
        : order_(std::move(order)), store_(store), deploy_(store)
    {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] QStringList reductions(const Prepared &prepared) const override;
    [[nodiscard]] Result<> beforeRun(const Prepared &prepared) override;
    void announce(const Prepared &prepared, const ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    [[nodiscard]] const RemovalOrder &order() const { return order_; }
    /// All steps have succeeded. The verification may still have failed.
    [[nodiscard]] bool isRemoved() const { return isRemoved_; }

private:
    /// The run as a deployment of the project without the host.
    [[nodiscard]] Prepared deployment(Prepared prepared) const;
    [[nodiscard]] QStringList details(const Prepared &prepared) const;

    const RemovalOrder order_;
    const std::shared_ptr<SecretStore> store_;
    DeployWorkflow deploy_;
    Secrets
        generated_; ///< for the remaining hosts: a new etcd member needs a certificate, and those of members name the load balancers
    bool isRemoved_ = false;
};

} // namespace howdah
