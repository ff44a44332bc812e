#include "ui/document/files/file_cards.h"

#include "core/base/moment.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/inline_question.h"

#include <QFileInfo>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

InlineQuestion *fill(QWidget *card, Tone tone)
{
    auto *question = new InlineQuestion(tone);
    auto *layout = new QVBoxLayout(card);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(question);
    card->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    return question;
}

} // namespace

LockedCard::LockedCard(const QString &projectName, const LockHolder &holder, QWidget *parent) : QWidget(parent)
{
    InlineQuestion *question = fill(this, Tone::Warn);
    question->setHeadline(tr("%1 is open in another window.").arg(projectName));
    const QString who = holder.user.isEmpty() ? holder.host : QStringLiteral("%1@%2").arg(holder.user, holder.host);
    question->setDetail(tr("Opened by %1 (process %3), last seen at %2. If both windows save, the last save overwrites "
                           "the other’s changes.")
                            .arg(who, momentText(holder.since))
                            .arg(holder.process));
    connect(question->addButton(tr("Open read-only")), &QPushButton::clicked, this, &LockedCard::readOnlyRequested);
    connect(question->addButton(tr("Continue anyway")), &QPushButton::clicked, this, &LockedCard::goOnRequested);
}

ChangedOnDiskCard::ChangedOnDiskCard(const QString &path, const QString &difference, bool modified, QWidget *parent)
    : QWidget(parent), question_(fill(this, Tone::Warn)), difference_(new QPlainTextEdit)
{
    question_->setHeadline(tr("%1 was changed by another program.").arg(QFileInfo(path).fileName()));
    setModified(modified);
    difference_->setReadOnly(true);
    difference_->setFont(codeFont());
    difference_->setLineWrapMode(QPlainTextEdit::NoWrap);
    difference_->setAccessibleName(tr("Differences: − in this window, + on disk"));
    difference_->setFixedHeight(200);
    difference_->hide();
    question_->addContent(difference_);
    connect(question_->addButton(tr("Compare")), &QPushButton::clicked, this,
            [this, difference] { compare(difference); });
    connect(question_->addButton(tr("Reload")), &QPushButton::clicked, this, &ChangedOnDiskCard::reloadRequested);
    connect(question_->addButton(tr("Save my version as…")), &QPushButton::clicked, this,
            &ChangedOnDiskCard::keepAsCopyRequested);
}

void ChangedOnDiskCard::setModified(bool modified)
{
    question_->setDetail(modified ? tr("Reloading discards your unsaved changes.")
                                  : tr("You have no unsaved changes."));
}

void ChangedOnDiskCard::compare(const QString &difference)
{
    difference_->setPlainText(difference);
    difference_->setVisible(!difference_->isVisible());
}

RecoveryCard::RecoveryCard(const RecoveredProject &recovered, QWidget *parent) : QWidget(parent)
{
    InlineQuestion *question = fill(this, Tone::Accent);
    const QString name = recovered.project.cluster.isEmpty() ? tr("A new cluster") : recovered.project.cluster;
    question->setHeadline(tr("%1 had unsaved changes when Howdah exited.").arg(name));
    const QString where = recovered.path.isEmpty() ? tr("The project was never saved to a file.")
                                                   : tr("The project file is %1.").arg(recovered.path);
    question->setDetail(
        tr("An autosaved recovery copy from %1 is available. %2").arg(momentText(recovered.when), where));
    connect(question->addButton(tr("Open recovery copy")), &QPushButton::clicked, this, &RecoveryCard::openRequested);
    QPushButton *discard = question->addButton(tr("Discard"));
    discard->setProperty("tone", QStringLiteral("danger"));
    connect(discard, &QPushButton::clicked, this, &RecoveryCard::discardRequested);
}

} // namespace howdah::ui
