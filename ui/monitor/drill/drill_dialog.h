#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

class QRadioButton;

namespace howdah::ui {

/// Previews and runs a failover drill.
class DrillDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    explicit DrillDialog(Workspace &workspace, QWidget *parent = nullptr);

    void replan() override;

private:
    QRadioButton *crash_;
};

} // namespace howdah::ui
