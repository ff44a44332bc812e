#include "ui/window/kit/open_kit_dialog.h"

#include "core/base/home_path.h"
#include "core/base/moment.h"
#include "core/kit/install_kit.h"
#include "core/kit/kit_file.h"
#include "core/kit/kit_status.h"
#include "core/project/repositories.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

namespace howdah::ui {

namespace {

constexpr int storePassphraseLength = 8;

} // namespace

OpenKitDialog::OpenKitDialog(std::shared_ptr<SecretStore> store, QWidget *parent)
    : KitDialog(tr("Open recovery kit"), parent),
      store_(std::move(store)),
      file_(new FileField(tr("Recovery kit"), tr("Recovery kits (*.howdah-kit);;All files (*)")))
{
    resizeWithinScreen(*this, 700, 280);
    introduction()->setText(tr("Creates the project of a recovery kit on this computer and stores its secrets. No host "
                               "is contacted, and nothing is overwritten."));
    addRow(tr("Recovery &kit"), file_, "file");
    passphrase_ = addPassphraseRow(tr("&Passphrase"), "passphrase");
    file_->setFocus();
    action()->setText(tr("&Unlock"));
}

void OpenKitDialog::accept()
{
    if (kit_)
        create();
    else
        unlock();
}

void OpenKitDialog::unlock()
{
    const QString path = expandHome(file_->edit()->text().trimmed());
    if (path.isEmpty()) {
        showMessage(tr("Enter a file name."));
        return;
    }
    showMessage(tr("Decrypting…"));
    work().start(
        [path, passphrase = Secret(passphrase_->text())](const std::stop_token &) {
            const Result<QByteArray> file = readKitFile(path);
            return file ? decryptKit(*file, passphrase, path) : Result<Kit>(fail(file.error()));
        },
        [this](const Result<Kit> &kit) {
            if (kit)
                showKit(*kit);
            else
                showError(kit.error());
        });
}

void OpenKitDialog::showKit(const Kit &kit)
{
    kit_ = kit;
    passphrase_->clear();
    form()->setRowVisible(file_, false);
    form()->setRowVisible(passphrase_, false);
    resizeWithinScreen(*this, width(), 560);
    introduction()->setText(
        breakable(tr("Recovery kit of cluster %1, saved %2.\nNot included: %3.")
                      .arg(kit.project.cluster, momentText(kit.saved), notIncludedIn(kit).join(QLatin1String("; ")))));

    auto *project = new FileField(tr("Project file"), tr("Howdah projects (*.howdah)"));
    project->chooseNewFile();
    projectFile_ = project->edit();
    projectFile_->setText(QDir::home().filePath(kit.project.cluster + QStringLiteral(".howdah")));
    addRow(tr("New project &file"), project, "project");
    sshUser_ = new QLineEdit(kit.project.ssh.user);
    addRow(tr("&SSH user"), sshUser_, "sshUser");
    auto *key = new FileField(tr("SSH key"), tr("All files (*)"));
    sshKey_ = key->edit();
    sshKey_->setText(kit.project.ssh.key);
    sshKey_->setPlaceholderText(tr("SSH agent and default keys"));
    addRow(tr("SSH ke&y"), key, "sshKey");
    addRebuildFields();

    // The new fields would otherwise follow the buttons.
    QWidget *last = repository_;
    for (QWidget *button : {action(), buttons()->button(QDialogButtonBox::Cancel)}) {
        setTabOrder(last, button);
        last = button;
    }
    action()->setText(tr("&Create project"));
    showMessage({});
    projectFile_->setFocus();
}

void OpenKitDialog::addRebuildFields()
{
    const Project &project = kit_->project;
    const Result<Kit> rebuilt = kitForRebuild(*kit_, 1);
    rebuild_ = new QCheckBox(tr("&Rebuild the cluster from its backups on new hosts"));
    rebuild_->setObjectName(QStringLiteral("rebuild"));
    rebuild_->setEnabled(rebuilt.has_value());
    rebuild_->setToolTip(rebuilt ? QString() : rebuilt.error().what);
    form()->addRow(rebuild_);
    QLabel *warning = boldLabel(oldHostsWarning());
    warning->setWordWrap(true);
    form()->addRow(warning);
    oldHostsOff_ = new QCheckBox(tr("The &old hosts are permanently off"));
    oldHostsOff_->setObjectName(QStringLiteral("oldHostsOff"));
    form()->addRow(oldHostsOff_);

    for (const Host &host : project.hosts) {
        addresses_ << new QLineEdit(host.address);
        addRow(tr("Address of %1").arg(host.name), addresses_.last(), "address");
        rebuildRows_ << addresses_.last();
    }
    repository_ = new QComboBox;
    repository_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const Repository &repository : repositoriesOf(project))
        repository_->addItem(QStringLiteral("%1: %2").arg(repository.number).arg(locationText(repository)));
    addRow(tr("Res&tore from"), repository_, "repository");
    QStringList notes{tr("Next, check the hosts, choose their disks, and deploy.")};
    notes << (rebuilt ? rebuildNotes(*rebuilt) : QStringList());
    QLabel *next = textLabel(notes.join(QLatin1Char(' ')));
    form()->addRow(next);
    rebuildRows_ << repository_ << next << warning << oldHostsOff_;
    connect(rebuild_, &QCheckBox::toggled, this, &OpenKitDialog::followRebuild);
    followRebuild();
}

void OpenKitDialog::followRebuild()
{
    for (QWidget *row : std::as_const(rebuildRows_))
        form()->setRowVisible(row, rebuild_->isChecked());
}

Result<Kit> OpenKitDialog::chosenKit() const
{
    Result<Kit> kit =
        rebuild_->isChecked() ? kitForRebuild(*kit_, repository_->currentIndex() + 1) : Result<Kit>(*kit_);
    if (!kit)
        return kit;
    kit->project.ssh.user = sshUser_->text().trimmed();
    kit->project.ssh.key = sshKey_->text().trimmed();
    if (!rebuild_->isChecked())
        return kit;
    if (!oldHostsOff_->isChecked())
        return fail(ErrorKind::Usage, tr("Confirm that the old hosts are permanently off."));
    qsizetype row = 0;
    for (Host &host : kit->project.hosts)
        moveHost(host, addresses_[row++]->text().trimmed());
    return kit;
}

bool OpenKitDialog::unlockStore()
{
    if (storePassphrase_ == nullptr)
        return true;
    const QString typed = storePassphrase_->text();
    if (storeAgain_ != nullptr && (typed.size() < storePassphraseLength || typed != storeAgain_->text())) {
        showMessage(tr("Enter the same passphrase twice, with at least %1 characters.").arg(storePassphraseLength));
        return false;
    }
    store_->setPassphrase(Secret(typed));
    return true;
}

void OpenKitDialog::create()
{
    const Result<Kit> kit = chosenKit();
    if (!kit)
        showError(kit.error());
    if (!kit || !unlockStore())
        return;
    const QString path = expandHome(projectFile_->text().trimmed());
    showMessage(tr("Storing the secrets…"));
    work().start(
        [kit = *kit, original = *kit_, kitFile = expandHome(file_->edit()->text().trimmed()), path,
         store = store_](const std::stop_token &) {
            Result<QStringList> files = installKit(kit, path, *store);
            if (files)
                rememberKit(original, kitFile);
            return files;
        },
        [this, path, isRebuild = rebuild_->isChecked()](const Result<QStringList> &files) {
            if (files) {
                QDialog::accept();
                Q_EMIT created(path, isRebuild);
            } else if (files.error().kind == ErrorKind::Auth && storePassphrase_ == nullptr) {
                askForStorePassphrase();
            } else {
                showError(files.error());
            }
        });
}

void OpenKitDialog::askForStorePassphrase()
{
    const bool isNew = store_->needs() == StoreNeed::NewPassphrase;
    storePassphrase_ = addPassphraseRow(tr("&Local passphrase"), "storePassphrase", 0);
    if (isNew)
        storeAgain_ = addPassphraseRow(tr("Repe&at passphrase"), "storeAgain", 1);
    setTabOrder(passphrase_, storePassphrase_);
    if (isNew)
        setTabOrder(storePassphrase_, storeAgain_);
    showMessage((isNew ? tr("This computer has no keychain. Choose a passphrase for the encrypted secrets file %1.")
                       : tr("Enter the passphrase of the encrypted secrets file %1."))
                    .arg(store_->name()));
    findChild<QScrollArea *>()->ensureVisible(0, 0);
    storePassphrase_->show();
    storePassphrase_->setFocus();
}

} // namespace howdah::ui
