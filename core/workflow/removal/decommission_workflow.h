#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Stops a cluster cleanly, and then removes Howdah's services, rules and files from its hosts; see HostCleanup.
class DecommissionWorkflow final : public Workflow {
public:
    /// `skipsArchive`: go on without archiving the last WAL, for a repository that is lost. `skipsLostHosts`: leave out unreachable hosts.
    explicit DecommissionWorkflow(bool skipsArchive = false, bool skipsLostHosts = false)
        : skipsArchive_(skipsArchive), skipsLostHosts_(skipsLostHosts)
    {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &all) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &all, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    const bool skipsArchive_;
    const bool skipsLostHosts_;
};

/// What stays on the hosts after a decommissioning, and how to read it. Pure.
[[nodiscard]] Outcome decommissionOutcome(const QString &summary, const Snapshot &snapshot);

} // namespace howdah
