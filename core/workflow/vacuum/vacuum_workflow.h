#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

struct VacuumOrder {
    enum class Mode { Vacuum, Freeze, AnalyzeOnly };

    QString database;
    QStringList tables{}; ///< as in SQL, with their schemas; empty = all of the database
    Mode mode = Mode::Vacuum;
};

/// Runs VACUUM or ANALYZE on the leader. It takes no lock of Howdah's, because it can run for hours and must not delay a failover.
class VacuumWorkflow final : public Workflow {
public:
    explicit VacuumWorkflow(VacuumOrder order) : order_(std::move(order)) {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    [[nodiscard]] QString title() const;

    const VacuumOrder order_;
};

} // namespace howdah
