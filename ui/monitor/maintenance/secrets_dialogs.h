#pragma once

#include "core/workflow/deploy/secret_changes.h"
#include "ui/monitor/maintenance/deployment_dialog.h"

class QCheckBox;
class QLineEdit;

namespace howdah::ui {

/// A deployment that replaces secrets. The hosts must match the project: Review, with its warnings and its consent to losses, is the only
/// way to deploy anything else.
class SecretsDialog : public DeploymentDialog {
    Q_OBJECT

public:
    [[nodiscard]] std::shared_ptr<Workflow> makeWorkflow() const final;

protected:
    using DeploymentDialog::DeploymentDialog;

    [[nodiscard]] virtual SecretChanges changes() const = 0;

private:
    [[nodiscard]] std::function<Result<PlanInputs>()> planInputs() const final;
    [[nodiscard]] std::optional<Error> refusal() const final;
};

class PasswordsDialog final : public SecretsDialog {
    Q_OBJECT

public:
    explicit PasswordsDialog(Workspace &workspace, QWidget *parent = nullptr);

private:
    struct Row {
        RequiredSecret secret;
        QCheckBox *chosen;
        QLineEdit *value;
    };

    [[nodiscard]] SecretChanges changes() const override;
    void describe(OperationPreview &preview) override;
    [[nodiscard]] QString missingInput() const override;

    std::vector<Row> rows_;
};

/// New keys and certificates for all hosts.
class CertificatesDialog final : public SecretsDialog {
    Q_OBJECT

public:
    explicit CertificatesDialog(Workspace &workspace, QWidget *parent = nullptr);

private:
    [[nodiscard]] SecretChanges changes() const override { return {.renewCertificates = QStringList()}; }
    void describe(OperationPreview &preview) override;
};

/// The next of the three steps that replace the cluster's CA.
class AuthorityDialog final : public SecretsDialog {
    Q_OBJECT

public:
    explicit AuthorityDialog(Workspace &workspace, QWidget *parent = nullptr);

private:
    [[nodiscard]] SecretChanges changes() const override { return {.rotateAuthority = true}; }
    void describe(OperationPreview &preview) override;
};

} // namespace howdah::ui
