#pragma once

#include "ui/monitor/maintenance/deployment_dialog.h"

class QCheckBox;

namespace howdah::ui {

/// Shuts the cluster down and removes Howdah from its hosts, after the cluster's name was typed.
class DecommissionDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    explicit DecommissionDialog(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;

private:
    QCheckBox *skipArchive_;
    QCheckBox *skipLostHosts_;
};

} // namespace howdah::ui
