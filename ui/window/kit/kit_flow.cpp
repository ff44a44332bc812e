#include "ui/window/kit/kit_flow.h"

#include "core/kit/kit_status.h"
#include "ui/widgets/inline_question.h"
#include "ui/window/kit/open_kit_dialog.h"
#include "ui/window/kit/save_kit_dialog.h"
#include "ui/window/notice_area.h"

#include <QPushButton>

namespace howdah::ui {

KitFlow::KitFlow(Workspace &workspace, NoticeArea &notices, QWidget *window)
    : QObject(window), workspace_(workspace), notices_(notices), window_(window)
{
    const auto request = [this] {
        due_ = true;
        check();
    };
    connect(&workspace, &Workspace::wasReset, this, request);
    connect(&workspace.deployment, &Deployment::finished, this, request);
    connect(&workspace.vault, &SecretVault::statusChanged, this, &KitFlow::check);
}

void KitFlow::save()
{
    auto *dialog = new SaveKitDialog(workspace_, window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SaveKitDialog::saved, this, [this] {
        delete reminder_;
        Q_EMIT checked(false);
    });
    dialog->open();
}

void KitFlow::open()
{
    auto *dialog = new OpenKitDialog(workspace_.vault.store(), window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &OpenKitDialog::created, this, &KitFlow::created);
    dialog->open();
}

void KitFlow::check()
{
    if (!due_ || work_.isRunning() || workspace_.vault.status() != SecretVault::Status::Open)
        return;
    due_ = false;
    Q_EMIT checked(false);
    if (workspace_.document.path().isEmpty())
        return;
    work_.start([project = workspace_.document.project(),
                 secrets = workspace_.vault.secrets()](const std::stop_token &) { return kitStatus(project, secrets); },
                [this, id = workspace_.document.project().id](const KitStatus &status) {
                    delete reminder_;
                    const bool isCurrent = !due_ && id == workspace_.document.project().id;
                    Q_EMIT checked(isCurrent && !status.saved.isValid());
                    if (isCurrent && id != postponed_ && status.isOutOfDate())
                        remind(describe(status));
                    check();
                });
}

void KitFlow::remind(const QString &text)
{
    auto *card = new InlineQuestion(Tone::Warn);
    card->setObjectName(QStringLiteral("kitReminder"));
    card->setHeadline(text);
    connect(card->addButton(tr("Save recovery kit…")), &QPushButton::clicked, this, &KitFlow::save);
    connect(card->addButton(tr("Not now")), &QPushButton::clicked, this, [this, card] {
        postponed_ = workspace_.document.project().id;
        card->deleteLater();
    });
    card->setButtonsInRow();
    reminder_ = card;
    notices_.addPassing(card);
}

} // namespace howdah::ui
