#pragma once

#include "core/workflow/deploy/converging_workflow.h"
#include "core/workflow/upgrade/upgrade_report.h"

namespace howdah {

struct UpgradeOrder {
    int to = 0; ///< 0 = roll back the last upgrade
    /// A new upgrade requires it. One that was interrupted continues without it.
    std::optional<UpgradeReport> checked{};
};

/// A major upgrade or its rollback; see upgrade_plan.h.
class UpgradeWorkflow final : public ConvergingWorkflow {
public:
    explicit UpgradeWorkflow(UpgradeOrder order, const QDateTime &now = QDateTime::currentDateTimeUtc());

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    [[nodiscard]] const UpgradeOrder &order() const { return order_; }
    /// Whether the cluster is at an older version and no run is unfinished, so that UpgradeCheckWorkflow must come first.
    [[nodiscard]] bool needsCheck(const Snapshot &snapshot) const;
    /// After a run: the version that belongs in the project file, also if a late step has failed. 0 = the cluster keeps its version.
    [[nodiscard]] int committedVersion() const { return committed_; }
    /// After a run: it has only started the old version again, because an earlier run was interrupted.
    [[nodiscard]] bool hasReverted() const { return hasReverted_; }
    /// Measured on the leader, from the request to stop until it accepts writes.
    [[nodiscard]] std::optional<double> downtimeSeconds() const { return downtime_; }

private:
    struct Course;

    [[nodiscard]] SurveyOptions surveyOptions() const override;
    [[nodiscard]] Result<Course> courseOf(const Snapshot &snapshot) const;
    [[nodiscard]] Outcome conclude(const Prepared &prepared, const Course &course, const RunReport &report,
                                   ClusterSession &session, const std::stop_token &stop);

    const UpgradeOrder order_;
    const QString stamp_;
    int committed_ = 0;
    bool hasReverted_ = false;
    std::optional<double> downtime_;
};

} // namespace howdah
