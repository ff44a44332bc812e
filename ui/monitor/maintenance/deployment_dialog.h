#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

namespace howdah::ui {

/// Previews a workflow that runs as the window's Deployment. The preview changes neither a host nor a stored secret.
class DeploymentDialog : public WorkflowDialog {
    Q_OBJECT

public:
    [[nodiscard]] virtual std::shared_ptr<Workflow> makeWorkflow() const = 0;
    void replan() override;

Q_SIGNALS:
    void agreed(std::shared_ptr<const howdah::ui::ComparedPlan> plan, const howdah::Consent &consent);

protected:
    /// `nothingToDo`: for an empty plan.
    DeploymentDialog(Workspace &workspace, const Texts &texts, QString nothingToDo, QWidget *parent);

    /// Why nothing can be previewed or run.
    [[nodiscard]] virtual std::optional<Error> refusal() const { return std::nullopt; }
    /// What the user has yet to enter before there can be a plan.
    [[nodiscard]] virtual QString missingInput() const { return {}; }
    /// Adds the reductions, notes, restarts and steps of the plan.
    void describe(OperationPreview &preview) override;
    Run *start(ComparedPlan plan, const Consent &consent) override;
    [[nodiscard]] const Project &project() const override { return workspace().document.project(); }
    /// The inputs of a deployment. The secrets come from the store, because another program may have changed it since the vault read it.
    [[nodiscard]] std::function<Result<PlanInputs>()> storedInputs() const;

private:
    const QString nothingToDo_;
};

} // namespace howdah::ui
