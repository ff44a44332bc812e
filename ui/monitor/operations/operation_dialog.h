#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

namespace howdah::ui {

/// The dialog of an Operation. It follows the monitor: what becomes impossible is refused, with the reason.
class OperationDialog : public WorkflowDialog {
    Q_OBJECT

public:
    /// For an operation without inputs.
    OperationDialog(Workspace &workspace, Operation operation, const QString &actionText, QWidget *parent = nullptr);

    void replan() override;

protected:
    OperationDialog(Workspace &workspace, const Texts &texts, QWidget *parent);

    void setOperation(const Operation &operation, const QString &actionText);
    [[nodiscard]] const Operation &operation() const { return operation_; }
    Run *start(ComparedPlan plan, const Consent &consent) override;

private:
    Operation operation_;
    bool isExplainedByTitle_ = false;
};

} // namespace howdah::ui
