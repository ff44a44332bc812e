#pragma once

#include "core/plan/summary/plan_summary.h"
#include "core/record/revert.h"
#include "ui/monitor/operations/workflow_dialog.h"

class QCheckBox;

namespace howdah::ui {

struct DeployGate;

/// The preview and confirmation of every deployment. It shows the window's comparison, under the same conditions as the Review page.
class ApplyDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    /// `isReviewed`: the user comes from the Review page. Only then can the deployment format disks.
    explicit ApplyDialog(Workspace &workspace, QWidget *parent = nullptr, bool isReviewed = false);

    void replan() override;
    void reject() override;
    /// For an action that has just edited the project. Cancel then returns to this index of the undo stack.
    void undoOnCancel(int undoIndex);
    /// Puts the revert into the project until the user cancels, and shows what it does and does not undo.
    void propose(const Revert &revert);

Q_SIGNALS:
    /// `restart`: the members that then have a pending restart are to be restarted.
    void agreed(std::shared_ptr<const howdah::ui::ComparedPlan> plan, const howdah::Consent &consent, bool restart);
    void reviewRequested();

private:
    void showComparison();
    void describe(OperationPreview &preview) override;
    void describePlan(OperationPreview &preview, const DeployGate &gate) const;
    Run *start(ComparedPlan plan, const Consent &consent) override;
    [[nodiscard]] const Project &project() const override { return workspace().document.project(); }
    [[nodiscard]] bool restarts() const;

    const bool isReviewed_;
    std::shared_ptr<const ComparedPlan> shown_;
    PlanSummary summary_; ///< of shown_
    bool isDue_ = false;  ///< a comparison has to wait for the secret store or for another one
    std::optional<Revert> revert_;
    std::function<void()> undoEdit_;
    QCheckBox *restart_;
    QPushButton *accept_;
};

} // namespace howdah::ui
