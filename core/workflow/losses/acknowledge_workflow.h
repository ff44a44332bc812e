#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Acknowledges every open loss of commits. One member check stores that in etcd, and the others read it there.
class AcknowledgeWorkflow final : public Workflow {
public:
    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;
};

} // namespace howdah
