#pragma once

#include "core/plan/restore/restore_report.h"
#include "core/workflow/restore/recover/recovery_picture.h"
#include "core/workflow/workflow.h"

namespace howdah {

struct RecoveryResult {
    ClusterStatus after;
    QString systemIdentifier; ///< of the leader's data
    int timeline = 0;         ///< of the leader
    QStringList kept;         ///< "pg1:/var/lib/etcd/demo.etcd.before-recovery-…"
    bool isOnlyCopy = false;
    QStringList open; ///< what failed, although the cluster has a leader
    std::optional<RestoreReport> restored{};
};

/// Starts a cluster that is down (recoveryPicture()), or runs a point-in-time recovery of one that is up (restorePicture()).
class RecoveryWorkflow final : public Workflow {
public:
    /// `now` goes into the names of the directories that are kept.
    explicit RecoveryWorkflow(std::optional<RestoreOrder> restore = {},
                              const QDateTime &now = QDateTime::currentDateTimeUtc());

    /// The diagnosis from which the plan is made. Pure.
    [[nodiscard]] RecoveryPicture picture(const Snapshot &snapshot) const;

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Result<> confirm(const Prepared &reviewed, const Prepared &current) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    /// Absent if the run failed before the cluster had a leader.
    [[nodiscard]] const std::optional<RecoveryResult> &result() const { return result_; }

private:
    std::optional<RestoreOrder> restore_;
    const QString stamp_;
    std::optional<RecoveryResult> result_;
};

} // namespace howdah
