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
    std::shared_ptr<SecretStore> store; ///< not shared with a window, because a store serves one project at a time
    Secret passphrase{};                ///< of a window that has unlocked these secrets
};

/// Asks for the name of a new standby site, states what it costs, and saves its project next to this one.
class AddSiteDialog final : public OperationFrame {
    Q_OBJECT

public:
    AddSiteDialog(Workspace &workspace, QWidget *parent);

Q_SIGNALS:
    void created(const QString &path, const howdah::SiteFiles &standby); ///< its secrets are not stored yet

private:
    [[nodiscard]] QString path() const;
    [[nodiscard]] Result<SiteFiles> standby() const;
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

/// Updates the files of both sites from each other, and previews the deployment of the other site. That site's project is saved only when
/// the user confirms, or when its hosts need no change.
class UpdateSitesDialog final : public DeploymentDialog {
    Q_OBJECT

public:
    /// With `isFirstStep`, the deployment of this new standby site follows, and the dialog closes if there is nothing to do.
    UpdateSitesDialog(Workspace &workspace, PeerFiles peer, bool isFirstStep, QWidget *parent);
    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const override;
    void replan() override;

Q_SIGNALS:
    void peerSaved();
    void failed(const howdah::Error &why); ///< after the dialog has closed
    /// The dialog closes. Null if the other site needed no change.
    void updating(howdah::ui::Run *run);

private:
    [[nodiscard]] static Texts textsOf(const QString &own, const QString &peer, bool isFirstStep);
    void applyLink(const Result<LinkedSites> &linked);
    [[nodiscard]] Result<> savePeer();
    void planned(ComparedPlan plan) override;
    void describe(OperationPreview &preview) override;
    Run *start(ComparedPlan plan, const Consent &consent) override;
    [[nodiscard]] std::function<Result<PlanInputs>()> planInputs() const override;
    [[nodiscard]] const Project &project() const override { return peer_.project; }

    PeerFiles peer_;
    const bool isFirstStep_;
    SecretVault peerVault_; ///< unlocks the other site's store
    std::optional<Error> error_;
    Background linking_; // last: its thread ends first
};

} // namespace howdah::ui
