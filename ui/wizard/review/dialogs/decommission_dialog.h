#pragma once

#include "ui/wizard/review/dialogs/deployment_dialog.h"

class QCheckBox;

namespace howdah::ui {

class TypeToConfirm;

/// Shuts the cluster down and removes Howdah from its hosts, after the cluster's name was typed.
class DecommissionDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    explicit DecommissionDialog(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;
    [[nodiscard]] Consent consentTo(const ComparedPlan &plan) const override;

private:
    [[nodiscard]] Summary summary(const ComparedPlan &plan) const override;
    void followPlan();

    QCheckBox *skipArchive_;
    QCheckBox *skipLostHosts_;
    TypeToConfirm *confirm_;
};

} // namespace howdah::ui
