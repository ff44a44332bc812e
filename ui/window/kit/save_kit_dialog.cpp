#include "ui/window/kit/save_kit_dialog.h"

#include "core/base/home_path.h"
#include "core/kit/kit_file.h"
#include "core/kit/kit_status.h"
#include "core/kit/runbook.h"
#include "ui/monitor/history/report_pdf.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/widgets/save_file.h"
#include "ui/widgets/screen_room.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace howdah::ui {

namespace {

/// Reads the store again, because howdahctl may have rotated a secret. Returns what the kit does not include.
Result<QStringList> saveKitOf(const Project &project, SecretStore &store, const QString &path, const Secret &passphrase,
                              SealCost cost)
{
    const Result<Secrets> secrets = store.load(project.id);
    if (!secrets)
        return fail(secrets.error());
    const Result<Kit> kit = collectKit(project, *secrets, QDateTime::currentDateTimeUtc());
    if (!kit)
        return fail(kit.error());
    if (const Result<> saved = saveKit(*kit, path, passphrase, cost); !saved)
        return fail(saved.error());
    rememberKit(*kit, path);
    return notIncludedIn(*kit);
}

} // namespace

SaveKitDialog::SaveKitDialog(const Workspace &workspace, QWidget *parent, SealCost cost)
    : KitDialog(tr("Save recovery kit"), parent),
      project_(workspace.document.project()),
      store_(workspace.vault.store()),
      cost_(cost)
{
    resizeWithinScreen(*this, 680, 340);
    introduction()->setText(
        tr("The recovery kit is one encrypted file with the project and all secrets of %1. With the kit and the "
           "backups, another computer can manage or rebuild the cluster. The kit cannot be opened without its "
           "passphrase.")
            .arg(project_.cluster));
    auto *field = new FileField(tr("Recovery kit"), tr("Recovery kits (*.howdah-kit)"));
    field->chooseNewFile();
    file_ = field->edit();
    file_->setText(suggestedKitPath(QDir::homePath(), project_.cluster));
    addRow(tr("&File"), field, "file");
    passphrase_ = addPassphraseRow(tr("&Passphrase"), "passphrase");
    passphrase_->setPlaceholderText(tr("At least %1 characters").arg(kitPassphraseLength));
    again_ = addPassphraseRow(tr("&Repeat passphrase"), "again");
    passphrase_->setFocus();

    action()->setText(tr("&Save kit"));
    if (std::ranges::count(workspace.document.passedOver(), Severity::Problem, &Finding::severity) > 0) {
        action()->setEnabled(false);
        showMessage(tr("The project file has lines that could not be parsed, and the kit would lack them. Correct the "
                       "file first."));
    }
    QPushButton *runbook = buttons()->addButton(tr("Save run&book…"), QDialogButtonBox::ActionRole);
    runbook->setAutoDefault(false);
    runbook->setToolTip(tr("A printable page without secrets that shows how to restore with plain pgBackRest"));
    runbook->setEnabled(project_.backup.type != RepositoryType::None);
    connect(runbook, &QPushButton::clicked, this, [this] {
        askWhereToSave(this, tr("Save runbook"), project_.cluster + QStringLiteral("-runbook.pdf"),
                       tr("PDF or HTML (*.pdf *.html)"), [this](const QString &path) { saveRunbook(path); });
    });
}

void SaveKitDialog::accept()
{
    if (passphrase_->text() != again_->text()) {
        showMessage(tr("The passphrases do not match."));
        again_->setFocus();
        return;
    }
    const QString path = expandHome(file_->text().trimmed());
    if (path.isEmpty()) {
        showMessage(tr("Enter a file name."));
        return;
    }
    showMessage(tr("Encrypting and verifying…"));
    work().start([project = project_, store = store_, path, passphrase = Secret(passphrase_->text()),
                  cost = cost_](const std::stop_token &) { return saveKitOf(project, *store, path, passphrase, cost); },
                 [this, path](const Result<QStringList> &notIncluded) { finish(notIncluded, path); });
}

void SaveKitDialog::finish(const Result<QStringList> &notIncluded, const QString &path)
{
    if (!notIncluded) {
        showError(notIncluded.error());
        return;
    }
    passphrase_->clear();
    again_->clear();
    for (QWidget *done : std::initializer_list<QWidget *>{file_->parentWidget(), passphrase_, again_, action()})
        done->setEnabled(false);
    QPushButton *close = buttons()->button(QDialogButtonBox::Cancel);
    close->setText(tr("Close"));
    close->setDefault(true);
    close->setFocus();
    showMessage(tr("Saved and verified %1. Store the kit and its passphrase separately, away from this computer.\n"
                   "Not included: %2.")
                    .arg(path, notIncluded->join(QLatin1String("; "))));
    Q_EMIT saved();
}

void SaveKitDialog::saveRunbook(const QString &path)
{
    const Result<QString> html = runbookHtml(project_);
    if (!html)
        showError(html.error());
    if (!html || work().isRunning())
        return;
    work().start(
        [html = *html, title = tr("Recovery runbook: %1").arg(project_.cluster), path](const std::stop_token &) {
            const bool isPdf = path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive);
            return writeBytes(path, isPdf ? htmlPdf(title, html) : html.toUtf8());
        },
        [this, path](const QString &fault) {
            showMessage(fault.isEmpty() ? tr("Saved %1").arg(path)
                                        : tr("Could not write %1: %2. Choose another location.").arg(path, fault));
        });
}

} // namespace howdah::ui
