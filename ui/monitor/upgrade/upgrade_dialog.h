#pragma once

#include "core/workflow/upgrade/upgrade_workflow.h"
#include "ui/monitor/operations/workflow_dialog.h"

class QButtonGroup;
class QComboBox;

namespace howdah::ui {

/// The stages of a major upgrade: the check, the rehearsal, the upgrade and its rollback. Each is a run of its own. The dialog starts at the
/// stage that follows the window's last one.
class UpgradeDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    enum class Stage { Check, Rehearsal, Upgrade, Continue, Rollback };

    explicit UpgradeDialog(Workspace &workspace, QWidget *parent = nullptr);

    /// Reads the hosts first, and offers to continue a run that was interrupted.
    void replan() override;
    /// Selects the stage that follows this report, without planning it.
    void setReport(const std::optional<UpgradeReport> &report);
    /// Selects a stage, without planning it.
    void setStage(Stage stage);
    [[nodiscard]] Stage stage() const;

private:
    void addStage(Stage stage, const QString &title, const QString &explanation);
    void fillVersions(const Snapshot &snapshot);
    [[nodiscard]] int target() const;
    void planStage();
    void planned(ComparedPlan plan) override;
    void describe(OperationPreview &preview) override;
    void showStages();
    [[nodiscard]] std::function<Result<PlanInputs>()> planInputs() const override;
    Run *start(ComparedPlan plan, const Consent &consent) override;

    std::optional<UpgradeReport> report_;
    std::optional<UpgradeOrder> unfinished_; ///< continues the run that was interrupted
    int chosen_ = 0;                         ///< the version that the user has selected; 0 = none
    int inspected_ = 0;                      ///< the version for which the hosts are being read first; 0 = they are not
    bool hasKeptData_ = false;
    QComboBox *version_;
    QButtonGroup *stages_;
};

} // namespace howdah::ui
