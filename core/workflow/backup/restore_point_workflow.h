#pragma once

#include "core/workflow/workflow.h"

#include <QJsonObject>

namespace howdah {

/// Creates a named restore point on the leader. It fails unless every repository has the point's WAL within `seconds`.
class RestorePointWorkflow final : public Workflow {
public:
    static constexpr int defaultSeconds = 120;

    explicit RestorePointWorkflow(QString name, int seconds = defaultSeconds)
        : name_(std::move(name)), seconds_(seconds)
    {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

    /// After verify(): `name`, `time`, `lsn`, `wal` and `repositories`. Empty if no point was created.
    [[nodiscard]] const QJsonObject &point() const { return point_; }

private:
    const QString name_;
    const int seconds_;
    QJsonObject point_;
};

} // namespace howdah
