#pragma once

#include "ui/monitor/operations/operation_frame.h"
#include "ui/monitor/operations/operation_run.h"

#include <QTimer>

namespace howdah::ui {

/// Previews the plan of a workflow in the frame, and starts it. The dialog then closes, and the run continues in the Operations panel.
class WorkflowDialog : public OperationFrame {
    Q_OBJECT

public:
    /// Plans for the current inputs, by calling preview() or setPlan().
    virtual void replan() = 0;
    /// Gathers facts and plans in the background. It replaces a preview that has not ended yet.
    void preview(const std::shared_ptr<Workflow> &workflow);
    /// Absent = there is none.
    void setPlan(std::optional<ComparedPlan> plan);
    [[nodiscard]] bool isPlanning() const { return planning_.isRunning(); }
    void reject() override;

Q_SIGNALS:
    void started(howdah::ui::Run *run);

protected:
    /// Where the facts come from, and when the dialog plans again.
    enum class Source {
        Monitor,  ///< with every poll
        Snapshot, ///< the monitor's facts, but only when an input changes
        Hosts     ///< also with a button
    };

    WorkflowDialog(Workspace &workspace, const Texts &texts, Source source, QWidget *parent);

    [[nodiscard]] const std::optional<ComparedPlan> &plan() const { return plan_; }
    /// Shows the plan again, after a change of an input that it does not depend on.
    void refresh();
    /// Discards the plan, and plans again when the user pauses.
    void replanSoon();
    /// Completes what the frame shows. plan() may be absent.
    virtual void describe(OperationPreview & /*preview*/) {}
    /// Receives the result of preview().
    virtual void planned(ComparedPlan plan) { setPlan(std::move(plan)); }
    /// Is called in the background. By default the secrets are only needed to mask them in logs.
    [[nodiscard]] virtual std::function<Result<PlanInputs>()> planInputs() const;
    /// The one that preview() plans for.
    [[nodiscard]] virtual const Project &project() const { return workspace().monitor.project(); }
    /// Null if somebody else starts the run.
    virtual Run *start(ComparedPlan plan, const Consent &consent);

private:
    [[nodiscard]] OperationPreview currentPreview();
    void planNext();
    void confirmed(const Consent &consent) final;

    std::optional<ComparedPlan> plan_;
    std::shared_ptr<Workflow> next_; ///< waits for the running preview to end
    bool isWanted_ = false;          ///< the result of the running preview
    QString notice_;                 ///< what that is waiting for
    QPushButton *commands_;
    QTimer pause_;
    Background planning_; // last: its thread ends first
};

} // namespace howdah::ui
