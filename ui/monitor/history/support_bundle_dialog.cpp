#include "ui/monitor/history/support_bundle_dialog.h"

#include "core/history/support/support_bundle.h"
#include "ui/monitor/close_behind.h"
#include "ui/widgets/save_file.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

SupportBundleDialog::SupportBundleDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      statements_(new QCheckBox(tr("&Keep the text of SQL statements in the logs"))),
      contents_(new QPlainTextEdit),
      status_(textLabel())
{
    setProperty("helpTopic", QStringLiteral("troubleshooting.md"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Support bundle"));
    resizeWithinScreen(*this, 620, 440);
    contents_->setReadOnly(true);
    contents_->setTabChangesFocus(true);
    contents_->setAccessibleName(tr("Contents"));
    contents_->setPlaceholderText(tr("The saved files are listed here."));
    auto *close = new QPushButton(tr("Close"));
    auto *collect = new QPushButton(tr("&Save…"));
    collect->setDefault(true);
    auto *buttons = new QHBoxLayout;
    buttons->addStretch(1);
    buttons->addWidget(close);
    buttons->addWidget(collect);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(
        textLabel(tr("An archive of the status, versions, configuration, recent logs and last runs. It has "
                     "host names and addresses, but no secrets. Nothing is sent.")));
    layout->addWidget(statements_);
    layout->addWidget(contents_, 1);
    layout->addWidget(status_);
    layout->addLayout(buttons);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(collect, &QPushButton::clicked, this, [this] {
        askWhereToSave(this, windowTitle(), supportBundleName(workspace_.monitor.project().cluster),
                       QStringLiteral("*.tar.gz"), [this](const QString &path) { save(path); });
    });
    connect(&work_, &Background::runningChanged, collect, &QWidget::setDisabled);
}

void SupportBundleDialog::reject()
{
    work_.requestStop();
    closeBehind(work_, *this);
}

void SupportBundleDialog::save(const QString &path)
{
    if (work_.isRunning())
        return;
    status_->setText(tr("Querying the hosts…"));
    const SupportBundleOptions options{workspace_.access().knownHostsFile, Redactor(workspace_.vault.secrets()),
                                       statements_->isChecked()};
    work_.start(
        [project = workspace_.monitor.project(), connect = workspace_.access().connect, options,
         path](const std::stop_token &stop) -> Result<SupportBundle> {
            const SupportBundle bundle = collectSupportBundle(project, connect, options, stop);
            const Result<> saved = stop.stop_requested() ? Result<>() : saveSupportBundle(bundle, path);
            return saved ? Result<SupportBundle>(bundle) : fail(saved.error());
        },
        [this, path](const Result<SupportBundle> &bundle) {
            status_->setText(bundle ? tr("Saved %1").arg(breakable(path)) : describe(bundle.error()));
            QStringList lines;
            for (const QString &missing : bundle ? bundle->missing : QStringList())
                lines << tr("Missing: %1").arg(missing);
            contents_->setPlainText(bundle ? (lines + bundle->files.keys()).join(u'\n') : QString());
        });
}

} // namespace howdah::ui
