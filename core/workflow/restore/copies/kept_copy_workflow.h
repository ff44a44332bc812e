#pragma once

#include "core/workflow/restore/copies/kept_copy.h"
#include "core/workflow/workflow.h"

namespace howdah {

/// Starts a read-only server on a kept copy, stops that server, or removes the copy.
class KeptCopyWorkflow final : public Workflow {
public:
    enum class Action { Open, Close, Remove };
    static constexpr int defaultHours = 8;

    /// `copy`: from listKeptCopies(). `hours`: after which an opened server stops.
    KeptCopyWorkflow(Action action, KeptCopy copy, int hours = defaultHours)
        : action_(action), copy_(std::move(copy)), hours_(hours)
    {}

    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    [[nodiscard]] QString title() const;
    [[nodiscard]] std::optional<Error> refused(const Snapshot &snapshot) const;
    [[nodiscard]] Change change(const Project &project) const;

    const Action action_;
    const KeptCopy copy_;
    const int hours_;
};

/// Removes `data` + `suffix` with its tablespaces and WAL, unless it is in use or links into `data`.
[[nodiscard]] Command removeKeptCopy(const QString &data, const QString &suffix);

} // namespace howdah
