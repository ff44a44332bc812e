#pragma once

#include "ui/wizard/review/dialogs/deployment_dialog.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QTreeWidget;

namespace howdah::ui {

/// A rolling update of the packages, now or in a maintenance window.
class UpdateDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    explicit UpdateDialog(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;

private:
    [[nodiscard]] Summary summary(const ComparedPlan &plan) const override;
    [[nodiscard]] bool hasValidInput() const override;
    void complete(ComparedPlan &plan) const override;

    [[nodiscard]] QLayout *makeTimes();
    [[nodiscard]] Result<MaintenanceWindow> typedWindow() const;
    void replan();
    void showVersions();
    void showWindow();

    QTreeWidget *versions_;
    QCheckBox *system_;
    QLineEdit *from_;
    QLineEdit *until_;
    QLabel *reading_;
};

} // namespace howdah::ui
