#pragma once

#include "ui/monitor/maintenance/deployment_dialog.h"

class QCheckBox;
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
    void describe(OperationPreview &preview) override;
    Run *start(ComparedPlan plan, const Consent &consent) override;

    [[nodiscard]] QLayout *makeTimes();
    [[nodiscard]] Result<MaintenanceWindow> typedWindow() const;
    void replanFromFacts();
    void showVersions();

    QTreeWidget *versions_;
    QCheckBox *system_;
    QLineEdit *from_;
    QLineEdit *until_;
};

} // namespace howdah::ui
