#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Runs a restore test now, with the program that the timer uses. It installs that program under another name, so the cluster needs no timer.
/// The test runs to its end even if the connection is lost.
class VerifyWorkflow final : public Workflow {
public:
    /// `repository`: 0 = each one. `host`: "" = backup.test.host, or the member that is best suited.
    explicit VerifyWorkflow(int repository = 0, QString host = {}) : repository_(repository), host_(std::move(host)) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    /// A test changes no data, so it may move to another member after the preview.
    [[nodiscard]] Result<> confirm(const Prepared &reviewed, const Prepared &current) const override;
    /// A failed test is a RemoteExit error, and a skipped one is NotConverged.
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    /// After verify(): the record of each repository that was tested.
    [[nodiscard]] const std::vector<RestoreTestStatus> &results() const { return results_; }

private:
    [[nodiscard]] std::vector<int> repositories(const Project &project) const;
    [[nodiscard]] Result<MemberStatus> chooseMember(const Snapshot &snapshot) const;

    const int repository_;
    const QString host_;
    std::vector<RestoreTestStatus> results_;
};

} // namespace howdah
