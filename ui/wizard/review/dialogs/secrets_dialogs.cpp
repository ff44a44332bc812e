#include "ui/wizard/review/dialogs/secrets_dialogs.h"

#include "core/plan/rotation.h"
#include "core/secrets/generate.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "ui/document/sentence.h"
#include "ui/widgets/scrolled.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLineEdit>
#include <QScrollArea>
#include <QTabWidget>

#include <algorithm>

namespace howdah::ui {

std::shared_ptr<Workflow> SecretsDialog::makeWorkflow() const
{
    SecretChanges wanted = changes();
    wanted.onlyIfDeployed = true;
    return std::make_shared<DeployWorkflow>(workspace().vault.store(), std::move(wanted));
}

std::function<Result<PlanInputs>()> SecretsDialog::inputs() const
{
    return storedInputs();
}

std::optional<Error> SecretsDialog::obstacle() const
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
                    {tr("Rotate the passwords of %1").arg(workspace.document.project().cluster),
                     tr("Open connections continue. New connections need the new password, so reconfigure every "
                        "application that uses one of the selected secrets."),
                     tr("&Rotate now"), tr("The hosts already use these values")},
                    parent)
{
    setProperty("helpTopic", QStringLiteral("secrets.md"));
    const Project &project = workspace.document.project();
    const QStringList byDefault = secretsToRotate(project, {}).value_or(QStringList());
    auto *list = new QWidget;
    auto *grid = new QGridLayout(list);
    const auto invalidate = [this] { setPlan(std::nullopt); };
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
        const int at = grid->rowCount();
        grid->addWidget(row.chosen, at, 0);
        grid->addWidget(row.value, at, 1);
        connect(row.chosen, &QCheckBox::toggled, row.value, &QWidget::setEnabled);
        connect(row.chosen, &QCheckBox::toggled, this, invalidate);
        connect(row.value, &QLineEdit::textChanged, this, invalidate);
    }
    grid->setRowStretch(grid->rowCount(), 1);
    tabs()->setCurrentIndex(tabs()->insertTab(0, scrolled(list), tr("Secrets")));
    connect(this, &DeploymentDialog::planChanged, this,
            [this] { tabs()->setCurrentIndex(shown() && !shown()->plan.steps.empty() ? 1 : 0); });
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

bool PasswordsDialog::hasValidInput() const
{
    const auto lacksValue = [](const Row &row) {
        return row.chosen->isChecked() && !row.secret.generated && row.value->text().isEmpty();
    };
    return std::ranges::any_of(rows_, [](const Row &row) { return row.chosen->isChecked(); })
           && std::ranges::none_of(rows_, lacksValue);
}

PasswordsDialog::Summary PasswordsDialog::summary(const ComparedPlan & /*plan*/) const
{
    return {tr("New values for %1").arg(changes().rotate.join(QStringLiteral(", "))),
            tr("The new values are saved in the secret store when you start, before any host is changed.")};
}

CertificatesDialog::CertificatesDialog(Workspace &workspace, QWidget *parent)
    : SecretsDialog(workspace,
                    {tr("Renew the certificates of %1").arg(workspace.document.project().cluster),
                     tr("Every host gets a new key and certificate from the same CA. Clients need no change."),
                     tr("&Renew now"), tr("No host has a certificate")},
                    parent)
{
    setProperty("helpTopic", QStringLiteral("tls.md"));
    refresh();
}

CertificatesDialog::Summary CertificatesDialog::summary(const ComparedPlan & /*plan*/) const
{
    return {tr("The old certificates will be revoked")};
}

AuthorityDialog::AuthorityDialog(Workspace &workspace, QWidget *parent)
    : SecretsDialog(workspace,
                    {tr("Rotate the CA of %1").arg(workspace.document.project().cluster),
                     tr("This takes three runs: (1) the hosts trust a new CA as well, (2) the new CA signs all "
                        "certificates, (3) the old CA is no longer trusted. Clients that verify the server need the "
                        "new CA certificate before step 2. The key of the old CA is not needed."),
                     tr("&Run this step"), tr("No host has a certificate")},
                    parent)
{
    setProperty("helpTopic", QStringLiteral("tls.md"));
    refresh();
}

AuthorityDialog::Summary AuthorityDialog::summary(const ComparedPlan &plan) const
{
    const auto *deploy = dynamic_cast<const DeployWorkflow *>(plan.workflow.get());
    return {tr("After this run"), deploy != nullptr ? deploy->nextStep() : QString()};
}

} // namespace howdah::ui
