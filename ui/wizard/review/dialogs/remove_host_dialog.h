#pragma once

#include "core/workflow/removal/remove_host.h"
#include "ui/wizard/review/dialogs/deployment_dialog.h"

class QCheckBox;
class QComboBox;
class QFormLayout;

namespace howdah::ui {

/// Removes a host from the running cluster. DeployFlow takes it out of the project afterward.
class RemoveHostDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    /// `order`: what is selected at first. Without a host, that is the last one that is not the leader.
    explicit RemoveHostDialog(Workspace &workspace, const RemovalOrder &order = {}, QWidget *parent = nullptr);

    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;

Q_SIGNALS:
    void switchoverRequested();

private:
    [[nodiscard]] Summary summary(const ComparedPlan &plan) const override;
    [[nodiscard]] std::function<Result<PlanInputs>()> inputs() const override;
    [[nodiscard]] std::optional<Error> obstacle() const override;

    [[nodiscard]] RemovalOrder order() const;
    void offerEtcdChoices();
    void followPlan();

    QFormLayout *form_;
    QComboBox *host_;
    QComboBox *etcd_; ///< each item has the host that is an etcd member afterward; empty if the role can be dropped
    QCheckBox *unreachable_;
    QPushButton *switchover_;
};

} // namespace howdah::ui
