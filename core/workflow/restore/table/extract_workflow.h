#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"
#include "core/workflow/restore/table/extract_order.h"
#include "core/workflow/restore/table/extract_report.h"
#include "core/workflow/workflow.h"

namespace howdah {

/// Recovers one table or database while the cluster runs: restores a temporary copy, takes the data from it with pg_dump, and removes the copy.
/// A load runs on the leader, because that needs no password and no network connection between the two servers.
class ExtractWorkflow final : public Workflow {
public:
    ExtractWorkflow(RestoreOrder restore, ExtractOrder order);

    /// That of the temporary copy, with the title, the effects and the refusals of the whole recovery. Pure.
    [[nodiscard]] RecoveryPicture picture(const Snapshot &snapshot) const;

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop) override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Result<> confirm(const Prepared &reviewed, const Prepared &current) const override;
    [[nodiscard]] Result<> beforeRun(const Prepared &prepared) override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    /// Absent unless the data has reached its destination.
    [[nodiscard]] const std::optional<ExtractReport> &result() const { return result_; }

private:
    [[nodiscard]] Command command(const Snapshot &snapshot, const char *mode, const QString &copy) const;
    [[nodiscard]] Result<> fetchDump(const QString &host, const QString &copy, const ExtractReport &report,
                                     ClusterSession &session, const std::stop_token &stop) const;

    RestoreOrder restore_;
    const ExtractOrder order_;
    std::optional<ExtractReport> result_;
};

} // namespace howdah
