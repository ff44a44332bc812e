#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

namespace howdah::ui {

/// Lists the commits that failovers have lost, and acknowledges them in the cluster.
class AcknowledgeDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    explicit AcknowledgeDialog(Workspace &workspace, QWidget *parent = nullptr);

    void replan() override;
};

} // namespace howdah::ui
