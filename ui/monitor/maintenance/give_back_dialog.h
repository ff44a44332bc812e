#pragma once

#include "ui/monitor/maintenance/deployment_dialog.h"

namespace howdah::ui {

/// Undoes the adoption of existing servers.
class GiveBackDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    explicit GiveBackDialog(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;
};

} // namespace howdah::ui
