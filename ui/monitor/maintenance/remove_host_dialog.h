#pragma once

#include "core/workflow/removal/remove_host.h"
#include "ui/monitor/maintenance/deployment_dialog.h"

class QCheckBox;
class QComboBox;

namespace howdah::ui {

/// Removes a host from the running cluster. DeployFlow takes it out of the project afterward.
class RemoveHostDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    /// `order`: what is selected at first. Without a host, that is the last one that is not the leader.
    explicit RemoveHostDialog(Workspace &workspace, const RemovalOrder &order = {}, QWidget *parent = nullptr);

    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;

private:
    void describe(OperationPreview &preview) override;
    [[nodiscard]] std::function<Result<PlanInputs>()> planInputs() const override;
    [[nodiscard]] std::optional<Error> refusal() const override;

    [[nodiscard]] RemovalOrder order() const;
    void offerEtcdChoices();

    QComboBox *host_;
    QComboBox *etcd_; ///< each item has the host that is an etcd member afterward; empty if the role can be dropped
    QCheckBox *unreachable_;
};

} // namespace howdah::ui
