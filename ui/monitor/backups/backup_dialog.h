#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

class QComboBox;

namespace howdah::ui {

/// Takes a backup now.
class BackupDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    explicit BackupDialog(Workspace &workspace, QWidget *parent = nullptr);

    void replan() override;

private:
    QComboBox *type_;
    QComboBox *repository_;
};

} // namespace howdah::ui
