#pragma once

#include "core/workflow/site/link_sites.h"
#include "ui/monitor/maintenance/deployment_dialog.h"

class QCheckBox;
class QComboBox;

namespace howdah::ui {

/// Where the other site's project and secrets are on this computer.
struct PeerFiles {
    QString path;
    Project project;
    std::shared_ptr<SecretStore> store;
};

/// Asks for the name of a new standby site, and states what it costs.
class AddSiteDialog final : public OperationFrame {
    Q_OBJECT

public:
    AddSiteDialog(Workspace &workspace, QWidget *parent);

Q_SIGNALS:
    void named(const QString &cluster);

private:
    void refresh();
    void confirmed(const Consent &consent) override;

    QLineEdit *cluster_;
};

/// Switch, promote, withdraw, release or rebuild.
class SiteRoleDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    enum class Action { Switch, Promote, Withdraw, Release, Rejoin };

    /// `peer` is needed for Switch and Rejoin.
    SiteRoleDialog(Workspace &workspace, Action action, Project peer, QWidget *parent);
    void replan() override;

private:
    [[nodiscard]] static Texts textsOf(Action action);

    const Action action_;
    const Project peer_;
    QComboBox *primary_ = nullptr;
    QCheckBox *overwrite_ = nullptr;
};

/// Updates the files of both sites from each other, and previews the deployment of the other site.
class UpdateSitesDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    UpdateSitesDialog(Workspace &workspace, PeerFiles peer, QWidget *parent);
    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;
    void replan() override;

private:
    void applyLink(const Result<LinkedSites> &linked);
    void describe(OperationPreview &preview) override;
    Run *start(ComparedPlan plan, const Consent &consent) override;
    [[nodiscard]] std::function<Result<PlanInputs>()> planInputs() const override;
    [[nodiscard]] const Project &project() const override { return peer_.project; }

    PeerFiles peer_;
    std::optional<Error> error_;
    Background linking_; // last: its thread ends first
};

} // namespace howdah::ui
