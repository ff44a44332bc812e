#pragma once

#include "core/workflow/upgrade/upgrade_report.h"

namespace howdah {

/// Installs the new version next to the running one, and checks whether the cluster can be upgraded. The cluster stays available. If there are
/// blockers, the outcome is an error of kind Blocked.
class UpgradeCheckWorkflow final : public Workflow {
public:
    explicit UpgradeCheckWorkflow(int to) : to_(to) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    /// Absent unless every member was checked.
    [[nodiscard]] const std::optional<UpgradeReport> &report() const { return report_; }

private:
    const int to_;
    std::optional<UpgradeReport> report_;
};

/// Restores the newest backup next to a member's data, upgrades that copy, and removes it. It follows a check without blockers.
class UpgradeRehearsalWorkflow final : public Workflow {
public:
    explicit UpgradeRehearsalWorkflow(UpgradeReport checked) : report_(std::move(checked)) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    /// That of the check, with the results of the rehearsal once it has run.
    [[nodiscard]] const UpgradeReport &report() const { return report_; }

private:
    UpgradeReport report_;
    QString member_;
};

} // namespace howdah
