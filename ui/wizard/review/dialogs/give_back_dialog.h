#pragma once

#include "ui/wizard/review/dialogs/deployment_dialog.h"

namespace howdah::ui {

/// Undoes the adoption of existing servers.
class GiveBackDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    explicit GiveBackDialog(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;

private:
    [[nodiscard]] Summary summary(const ComparedPlan &plan) const override;
};

} // namespace howdah::ui
