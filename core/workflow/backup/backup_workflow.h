#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Takes a backup on the leader, through the systemd unit that the timers use. The unit runs to its end even if the connection is lost.
class BackupWorkflow final : public Workflow {
public:
    /// `type`: "full", "diff" or "incr".
    explicit BackupWorkflow(QString type, int repository = 1) : type_(std::move(type)), repository_(repository) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    const QString type_;
    const int repository_;
};

} // namespace howdah
