#pragma once

#include "core/workflow/vacuum/vacuum_workflow.h"
#include "ui/monitor/operations/workflow_dialog.h"

namespace howdah::ui {

/// Vacuums or analyzes tables on the leader.
class VacuumDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    VacuumDialog(Workspace &workspace, VacuumOrder order, QWidget *parent = nullptr);

    void replan() override;

private:
    void describe(OperationPreview &preview) override;

    VacuumOrder order_;
};

} // namespace howdah::ui
