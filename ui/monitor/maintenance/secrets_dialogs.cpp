#include "ui/monitor/maintenance/secrets_dialogs.h"

#include "core/base/moment.h"
#include "core/plan/rotation.h"
#include "core/secrets/generate.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "ui/document/sentence.h"
#include "ui/document/tasks.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLineEdit>

#include <algorithm>

namespace howdah::ui {

std::shared_ptr<Workflow> SecretsDialog::makeWorkflow() const
{
    SecretChanges wanted = changes();
    wanted.onlyIfDeployed = true;
    return std::make_shared<DeployWorkflow>(workspace().vault.store(), std::move(wanted));
}

std::function<Result<PlanInputs>()> SecretsDialog::planInputs() const
{
    return storedInputs();
}

std::optional<Error> SecretsDialog::refusal() const
{
    const SecretVault &vault = workspace().vault;
    if (vault.status() == SecretVault::Status::Busy)
        return Error{
            ErrorKind::Blocked, tr("The secret store is busy"), tr("Wait, or answer the keychain's prompt."), {}};
    if (vault.status() != SecretVault::Status::Open)
        return Error{ErrorKind::Blocked, tr("The secret store cannot be written, so new secrets would be lost"),
                     tr("Close this dialog, unlock or repair the secret store, then try again."), vault.error().what};
    if (workspace().document.hasProblems())
        return Error{ErrorKind::Blocked,
                     tr("The project has problems"),
                     tr("Fix the problems listed on the Review page first."),
                     {}};
    return std::nullopt;
}

PasswordsDialog::PasswordsDialog(Workspace &workspace, QWidget *parent)
    : SecretsDialog(workspace,
                    {tr("Rotate passwords"), QStringLiteral("secrets.md"), tr("&Rotate now"),
                     tr("Open connections continue. New connections need the new password, so reconfigure every "
                        "application that uses one of the selected secrets.")},
                    tr("The hosts already use these values"), parent)
{
    const Project &project = workspace.document.project();
    const QStringList byDefault = secretsToRotate(project, {}).value_or(QStringList());
    for (const RequiredSecret &secret : requiredSecrets(project)) {
        if (!secretsToRotate(project, {secret.name}))
            continue;
        QString label = sentence(project, secret.label);
        const Row &row = rows_.emplace_back(
            Row{secret, new QCheckBox(label.replace(QLatin1Char('&'), QLatin1String("&&"))), new QLineEdit});
        row.chosen->setChecked(byDefault.contains(secret.name));
        row.value->setEnabled(row.chosen->isChecked());
        row.value->setEchoMode(QLineEdit::Password);
        row.value->setAccessibleName(tr("New value of %1").arg(secret.name));
        row.value->setPlaceholderText(secret.generated ? tr("leave empty to generate") : tr("type the new value"));
        inputs()->addRow(row.chosen, row.value);
        connect(row.chosen, &QCheckBox::toggled, row.value, &QWidget::setEnabled);
        connect(row.chosen, &QCheckBox::toggled, this, &PasswordsDialog::replanSoon);
        connect(row.value, &QLineEdit::textChanged, this, &PasswordsDialog::replanSoon);
    }
    refresh();
}

SecretChanges PasswordsDialog::changes() const
{
    QStringList names;
    Secrets typed;
    for (const Row &row : rows_) {
        if (!row.chosen->isChecked())
            continue;
        names << row.secret.name;
        if (!row.value->text().isEmpty())
            typed.insert(row.secret.name, Secret(row.value->text()));
    }
    const auto ask = [typed](const RequiredSecret &secret) -> Result<Secret> {
        return typed.contains(secret.name) ? typed.value(secret.name) : generatePassword();
    };
    return {.rotate = names, .typed = true, .ask = ask};
}

QString PasswordsDialog::missingInput() const
{
    const auto lacksValue = [](const Row &row) {
        return row.chosen->isChecked() && !row.secret.generated && row.value->text().isEmpty();
    };
    if (std::ranges::none_of(rows_, [](const Row &row) { return row.chosen->isChecked(); }))
        return tr("Select a secret.");
    const auto lacking = std::ranges::find_if(rows_, lacksValue);
    return lacking == rows_.end() ? QString() : tr("Type the new value of %1.").arg(lacking->secret.name);
}

void PasswordsDialog::describe(OperationPreview &preview)
{
    preview.steps << tr("The new values are saved in the secret store when you start, before any host is changed.");
    if (preview.forecast && std::ranges::any_of(changes().rotate, secret_name::isClientPassword)) {
        preview.forecast->downtime = tr("New connections fail until the applications have the new password");
        preview.forecast->warn(tr("The old password stops working at once, and “Connect” has the new one. To avoid "
                                  "the outage, use “Rotate password…” in “Databases”."));
    }
    DeploymentDialog::describe(preview);
}

CertificatesDialog::CertificatesDialog(Workspace &workspace, QWidget *parent)
    : SecretsDialog(workspace,
                    {tr("Renew certificates"), QStringLiteral("tls.md"), tr("&Renew now"),
                     tr("Every host gets a new key and certificate from the same CA. Clients need no change.")},
                    tr("No host has a certificate"), parent)
{
    refresh();
}

void CertificatesDialog::describe(OperationPreview &preview)
{
    if (preview.forecast)
        preview.forecast->warn(tr("The old certificates will be revoked"));
    if (const std::vector<CertificateStatus> &all = workspace().monitor.status().certificates; !all.empty())
        preview.facts.push_back(
            {tr("First expiry"),
             QStringLiteral("%1 (%2:%3)").arg(momentText(all.front().until), all.front().host, all.front().file)});
    DeploymentDialog::describe(preview);
}

AuthorityDialog::AuthorityDialog(Workspace &workspace, QWidget *parent)
    : SecretsDialog(workspace,
                    {tr("Rotate the CA"), QStringLiteral("tls.md"), tr("&Run this step"),
                     tr("This takes three runs: (1) the hosts trust a new CA as well, (2) the new CA signs all "
                        "certificates, (3) the old CA is no longer trusted. Clients that verify the server need the "
                        "new CA certificate before step 2. The key of the old CA is not needed.")},
                    tr("No host has a certificate"), parent)
{
    refresh();
}

void AuthorityDialog::describe(OperationPreview &preview)
{
    DeploymentDialog::describe(preview);
    const std::optional<ComparedPlan> &shown = plan();
    if (const auto *deploy = shown ? dynamic_cast<const DeployWorkflow *>(shown->workflow.get()) : nullptr)
        preview.facts.push_back({tr("After this run"), withTaskNames(deploy->nextStep())});
}

} // namespace howdah::ui
