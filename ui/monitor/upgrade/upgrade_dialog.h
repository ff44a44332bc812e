#pragma once

#include "core/workflow/upgrade/upgrade_workflow.h"
#include "ui/monitor/operations/operation_run.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QPushButton;
class QStackedWidget;

namespace howdah::ui {

class InlineQuestion;
class OperationProgress;
class TypeToConfirm;
class UpgradeReview;

/// Guides through the check, the rehearsal and the upgrade to a new major version, and rolls an upgrade back. A run continues when the dialog is
/// closed.
class UpgradeDialog final : public QDialog {
    Q_OBJECT

public:
    explicit UpgradeDialog(Workspace &workspace, QWidget *parent = nullptr);

    /// Reads the hosts, and offers to continue a run that was interrupted.
    void inspect();
    void showReport(const std::optional<UpgradeReport> &report);
    /// Shows a plan for review.
    void offer(const std::shared_ptr<UpgradeWorkflow> &workflow, const Prepared &prepared);

    [[nodiscard]] OperationRun &run() { return run_; }
    [[nodiscard]] bool isPlanning() const { return planning_.isRunning(); }
    void reject() override;

Q_SIGNALS:
    void versionChanged(); ///< in the project, which should be saved

private:
    [[nodiscard]] QWidget *makeReviewPage();
    void fillVersions(const Snapshot &snapshot);
    [[nodiscard]] int target() const;
    /// Plans in the background. A refusal is shown, and `planned` is then not called unless `evenIfRefused`.
    void prepare(const std::shared_ptr<Workflow> &workflow, const std::function<void(const Prepared &)> &planned,
                 bool evenIfRefused = false);
    void review(const UpgradeOrder &order);
    void check();
    void rehearse();
    void reportAndReview(const UpgradeReport &report);
    void carryOut();
    void start(const std::shared_ptr<Workflow> &workflow, const Prepared &prepared, const Consent &consent,
               std::function<void()> ended);
    void refresh();

    Workspace &workspace_;
    OperationRun run_;
    std::optional<UpgradeReport> report_;
    std::shared_ptr<UpgradeWorkflow> offered_; ///< null = no plan is under review
    Prepared prepared_;
    std::function<void()> ended_;
    int chosen_ = 0; ///< the version that the user has selected; 0 = none
    bool hasKeptData_ = false;
    bool showsStages_ = true;
    QStackedWidget *stack_;
    QWidget *choice_;
    QComboBox *version_;
    QLabel *status_;
    UpgradeReview *review_;
    InlineQuestion *losses_;
    TypeToConfirm *confirm_;
    OperationProgress *progress_;
    QPushButton *commands_;
    QPushButton *rollBack_;
    QPushButton *back_;
    QPushButton *check_;
    QPushButton *rehearse_;
    QPushButton *continue_;
    QPushButton *stop_;
    Background planning_; // last: its thread ends first
};

} // namespace howdah::ui
