#include "ui/wizard/backups/clone/clone_dialog.h"

#include "core/project/clone/clone_source.h"
#include "core/project/file/project_file.h"
#include "core/project/target/recovery_target.h"
#include "core/secrets/chosen_secret_store.h"
#include "core/secrets/file_secret_store.h"
#include "core/secrets/keychain_secret_store.h"
#include "core/secrets/secret_manager.h"
#include "core/tls/cluster_certificates.h"
#include "core/workflow/restore/clone/clone_effects.h"
#include "ui/document/sentence.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

std::shared_ptr<SecretStore> storeOfSource(const Project &source, const QString &file, const QString &passphrase)
{
    const QString path = file.isEmpty() ? ChosenSecretStore::sealedFile(sealedSecretsFolder(), source.id) : file;
    if (file.isEmpty() && !QFileInfo::exists(path))
        return std::make_shared<ManagerOrLocalStore>(std::make_shared<KeychainSecretStore>());
    if (!path.endsWith(QLatin1String(".sealed")))
        return std::make_shared<FileSecretStore>(path);
    auto store = std::make_shared<SealedSecretStore>(path);
    if (!passphrase.isEmpty())
        store->setPassphrase(Secret(passphrase));
    if (file.isEmpty())
        return std::make_shared<ManagerOrLocalStore>(store);
    return store;
}

} // namespace

CloneDialog::CloneDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      form_(new QFormLayout),
      source_(new FileField(tr("Project of the source cluster"), tr("Howdah projects (*.howdah);;All files (*)"))),
      repository_(new QComboBox),
      kind_(new QComboBox),
      value_(new QLineEdit),
      secrets_(new FileField(tr("Secrets of the source cluster"), tr("All files (*)"))),
      passphrase_(new QLineEdit),
      effects_(textLabel()),
      error_(textLabel())
{
    setProperty("helpTopic", QStringLiteral("clone.md"));
    setWindowTitle(tr("Clone another cluster"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    resize(620, 0);

    kind_->addItem(tr("Latest archived WAL"), static_cast<int>(TargetKind::Latest));
    kind_->addItem(tr("Time"), static_cast<int>(TargetKind::Time));
    kind_->addItem(tr("Named restore point"), static_cast<int>(TargetKind::Name));
    kind_->addItem(tr("End of a backup"), static_cast<int>(TargetKind::Backup));
    kind_->addItem(tr("LSN"), static_cast<int>(TargetKind::Lsn));
    kind_->addItem(tr("Transaction ID"), static_cast<int>(TargetKind::Xid));
    secrets_->edit()->setPlaceholderText(tr("Only if this computer does not store the source's secrets"));
    passphrase_->setEchoMode(QLineEdit::Password);
    const auto addRow = [this](const QString &label, QWidget *editor, QWidget *typedInto, const char *id) {
        auto *name = new QLabel(label);
        name->setBuddy(typedInto);
        form_->addRow(name, editor);
        typedInto->setObjectName(QLatin1String(id));
        typedInto->setAccessibleName(QString(label).remove(QLatin1Char('&')));
    };
    addRow(tr("&Source project"), source_, source_->edit(), "source");
    addRow(tr("&Repository"), repository_, repository_, "repository");
    addRow(tr("Recovery &target"), kind_, kind_, "kind");
    addRow(tr("&Value"), value_, value_, "value");
    addRow(tr("Secrets &file"), secrets_, secrets_->edit(), "secrets");
    addRow(tr("&Passphrase"), passphrase_, passphrase_, "passphrase");
    form_->setRowVisible(passphrase_, false);
    effects_->setObjectName(QStringLiteral("effects"));
    error_->setObjectName(QStringLiteral("error"));
    error_->hide();

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    buttons->button(QDialogButtonBox::Ok)->setText(tr("&Use as source"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    layout->addWidget(textLabel(tr("The first deployment restores the backups of the source cluster, and only reads "
                                   "them. The source's locale, extensions and databases are added to this project.")));
    layout->addLayout(form_);
    layout->addWidget(effects_);
    layout->addWidget(error_);
    layout->addWidget(buttons);

    connect(source_->edit(), &QLineEdit::textChanged, this, &CloneDialog::followSource);
    connect(kind_, &QComboBox::currentIndexChanged, this, &CloneDialog::followKind);
    connect(buttons, &QDialogButtonBox::accepted, this, &CloneDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    followSource();
    followKind();
}

TargetKind CloneDialog::kind() const
{
    return static_cast<TargetKind>(kind_->currentData().toInt());
}

int CloneDialog::repository() const
{
    return repository_->currentIndex() == 1 ? 2 : 1;
}

Result<Project> CloneDialog::readSource() const
{
    const QString file = source_->edit()->text().trimmed();
    if (file.isEmpty())
        return fail(ErrorKind::Usage, tr("no source project is selected"),
                    tr("Choose the project file of the cluster to clone."));
    return loadProject(file);
}

Result<Project> CloneDialog::cloneOf(const Project &source) const
{
    const Project &project = workspace_.document.project();
    if (workspace_.hasServed())
        return fail(ErrorKind::Blocked, tr("cluster %1 is already deployed").arg(project.cluster),
                    tr("Create a new project for the clone."));
    const Result<RecoveryTarget> target = parseRecoveryTarget(kind(), value_->text(), QDateTime::currentDateTime());
    if (!target)
        return fail(target.error());
    return asCloneOf(project, source, repository(), *target);
}

void CloneDialog::followSource()
{
    repository_->clear();
    for (const Repository &repository : repositoriesOf(readSource().value_or(Project())))
        repository_->addItem(QStringLiteral("%1: %2").arg(repository.number).arg(locationText(repository)));
    form_->setRowVisible(repository_, repository_->count() > 1);
    showEffects();
}

void CloneDialog::showEffects()
{
    const Result<Project> source = readSource();
    effects_->setText(tr("Reading the source’s slots, publications and subscriptions…"));
    effects_->setVisible(source.has_value());
    if (!source || survey_.isRunning())
        return;
    survey_.start(
        [read = *source, access = workspace_.access()](const std::stop_token &stop) {
            return cloneEffects(read, access.connectUnattended, access.knownHostsFile, stop);
        },
        [this, file = source_->edit()->text()](const QStringList &effects) {
            if (file != source_->edit()->text()) {
                showEffects();
                return;
            }
            effects_->setText(effects.join(QLatin1Char('\n')));
            effects_->setVisible(!effects.isEmpty());
            resize(width(), layout()->totalHeightForWidth(width()));
        });
}

void CloneDialog::followKind()
{
    static const QMap<TargetKind, QString> examples{{TargetKind::Time, QStringLiteral("2026-05-01T04:00:00+02:00")},
                                                    {TargetKind::Name, QStringLiteral("before_migration")},
                                                    {TargetKind::Backup, QStringLiteral("20260501-020000F")},
                                                    {TargetKind::Lsn, QStringLiteral("0/3000060")},
                                                    {TargetKind::Xid, QStringLiteral("4711")}};
    form_->setRowVisible(value_, kind() != TargetKind::Latest);
    value_->setPlaceholderText(tr("e.g. %1").arg(examples.value(kind())));
}

void CloneDialog::accept()
{
    if (work_.isRunning())
        return;
    const Result<Project> source = readSource();
    if (const Result<Project> clone = source ? cloneOf(*source) : source; !clone) {
        showError(clone.error());
        return;
    }
    if (repositorySecrets(repositoryOf(*source, repository()), true).empty()) {
        finish(*source, Secrets());
        return;
    }
    const std::shared_ptr<SecretStore> store =
        storeOfSource(*source, secrets_->edit()->text().trimmed(), passphrase_->text());
    work_.start([store, id = source->id](const std::stop_token &) { return store->load(id); },
                [this, read = *source](const Result<Secrets> &stored) {
                    if (isVisible()) // not cancelled meanwhile
                        finish(read, stored);
                });
}

void CloneDialog::finish(const Project &source, const Result<Secrets> &stored)
{
    if (!stored && stored.error().kind == ErrorKind::Auth) {
        form_->setRowVisible(passphrase_, true);
        passphrase_->setFocus();
    }
    const Result<Secrets> secrets =
        stored ? secretsToClone(source, repository(), *stored, QDateTime::currentDateTimeUtc()) : stored;
    const Result<Project> clone = cloneOf(source);
    if (!secrets || !clone) {
        showError(secrets ? clone.error() : secrets.error());
        return;
    }
    if (!secrets->isEmpty())
        workspace_.vault.set(*secrets);
    workspace_.document.edit(tr("Clone cluster %1").arg(source.cluster), {},
                             [&](Project &project) { project = *clone; });
    QDialog::accept();
}

void CloneDialog::showError(const Error &error)
{
    const Project &project = workspace_.document.project();
    error_->setText(breakable(sentence(project, error.what) + QLatin1Char('\n') + sentence(project, error.hint)));
    error_->show();
    resize(width(), layout()->totalHeightForWidth(width()));
}

} // namespace howdah::ui
