#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

namespace howdah::ui {

/// Creates a named restore point.
class RestorePointDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    explicit RestorePointDialog(Workspace &workspace, QWidget *parent = nullptr);

    void replan() override;

private:
    QLineEdit *name_;
};

} // namespace howdah::ui
