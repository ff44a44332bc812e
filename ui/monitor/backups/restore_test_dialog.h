#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

class QComboBox;

namespace howdah::ui {

/// Runs a restore test now.
class RestoreTestDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    explicit RestoreTestDialog(Workspace &workspace, QWidget *parent = nullptr);

    void replan() override;

private:
    QComboBox *repository_;
};

} // namespace howdah::ui
