#include "ui/document/secrets/vault_card.h"

#include "ui/document/sentence.h"
#include "ui/theme/icons.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/text.h"

#include <QAction>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>
#include <QVBoxLayout>

#include <utility>

namespace howdah::ui {

namespace {

constexpr int leastLength = 8;

QLineEdit *passphraseField(const QString &name)
{
    auto *field = new QLineEdit;
    field->setEchoMode(QLineEdit::Password);
    field->setAccessibleName(name);
    field->setPlaceholderText(name);
    field->setMaximumWidth(360);
    QAction *reveal = field->addAction(icon(QStringLiteral("view-visible")), QLineEdit::TrailingPosition);
    reveal->setCheckable(true);
    reveal->setToolTip(VaultCard::tr("Show typed text"));
    QObject::connect(reveal, &QAction::toggled, field,
                     [field](bool shown) { field->setEchoMode(shown ? QLineEdit::Normal : QLineEdit::Password); });
    return field;
}

} // namespace

VaultCard::VaultCard(SecretVault &vault, QString requiredFor, QWidget *parent)
    : QWidget(parent),
      vault_(vault),
      requiredFor_(std::move(requiredFor)),
      question_(new InlineQuestion(Tone::Accent)),
      fields_(new QWidget),
      passphrase_(passphraseField(tr("Passphrase"))),
      again_(passphraseField(tr("Repeat passphrase"))),
      message_(mutedLabel())
{
    message_->setWordWrap(true);
    auto *row = new QHBoxLayout(fields_);
    row->setContentsMargins(0, 2, 0, 0);
    row->addWidget(passphrase_, 1);
    row->addWidget(again_, 1);
    row->addWidget(message_, 1);
    question_->addContent(fields_);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(question_);
    setFocusProxy(passphrase_);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);

    for (QLineEdit *field : {passphrase_, again_}) {
        connect(field, &QLineEdit::textChanged, this, &VaultCard::checkTyped);
        connect(field, &QLineEdit::returnPressed, this, &VaultCard::submit);
    }
    connect(&vault_, &SecretVault::statusChanged, this, &VaultCard::follow);
    setVisible(false);
    follow();
}

VaultCard::Case VaultCard::currentCase() const
{
    if (vault_.status() != SecretVault::Status::Refused || (vault_.isGoneWithout() && requiredFor_.isEmpty()))
        return Case::None;
    if (vault_.error().kind != ErrorKind::Auth)
        return Case::Failed;
    switch (vault_.needs()) {
    case StoreNeed::Passphrase: return Case::Passphrase;
    case StoreNeed::NewPassphrase: return Case::NewPassphrase;
    case StoreNeed::Nothing: break;
    }
    return Case::Failed;
}

void VaultCard::follow()
{
    // The card stays, and stays enabled, while the store is busy. A click into it ends the entry of another secret, which starts a write.
    if (vault_.status() == SecretVault::Status::Busy && case_ != Case::None)
        return;
    const Case which = currentCase();
    if (case_ == Case::None && which != Case::None && QGuiApplication::mouseButtons() != Qt::NoButton) {
        // The card pushes the page down, which must not move a button that is being clicked.
        QTimer::singleShot(50, this, &VaultCard::follow);
        return;
    }
    if (which == Case::None)
        tried_ = false;
    const bool wasSubmitted = std::exchange(submitted_, false) && which == case_;
    showCase(which);
    if (wasSubmitted)
        submit();
}

void VaultCard::showCase(Case which)
{
    const bool appears = which != Case::None && case_ == Case::None;
    case_ = which;
    if (which == Case::None) {
        passphrase_->clear();
        again_->clear();
        setVisible(false);
        return;
    }
    say(which);
    fields_->setVisible(which != Case::Failed);
    again_->setVisible(which == Case::NewPassphrase);
    checkTyped();
    setVisible(true);
    if (appears)
        Q_EMIT wanted();
    if ((tried_ || (appears && !requiredFor_.isEmpty())) && which == Case::Passphrase)
        passphrase_->setFocus();
}

void VaultCard::say(Case which)
{
    question_->setTone(which == Case::Failed || tried_ ? Tone::Warn : Tone::Accent);
    QString go;
    QString without = tr("Continue without secrets");
    switch (which) {
    case Case::Passphrase:
        question_->setHeadline(tried_ ? tr("Incorrect passphrase for the encrypted secrets file.")
                               : requiredFor_.isEmpty()
                                   ? tr("Enter the passphrase to unlock this project’s secrets.")
                                   : tr("Enter the passphrase to unlock the secrets of %1.").arg(requiredFor_));
        question_->setDetail(tr("The secrets are encrypted in %1. Without them you can view the project, but not "
                                "compare it with the hosts or deploy it.")
                                 .arg(vault_.storeName()));
        if (!requiredFor_.isEmpty())
            question_->setDetail({});
        go = tried_ ? tr("Try again") : tr("Unlock");
        break;
    case Case::NewPassphrase:
        question_->setHeadline(tr("Choose a passphrase for this project’s secrets."));
        question_->setDetail(tr("No keychain is available on this computer, so the secrets will be encrypted in %1. "
                                "They cannot be recovered if you lose the passphrase.")
                                 .arg(vault_.storeName()));
        go = tr("Encrypt secrets");
        without = tr("Not now");
        break;
    case Case::Failed:
        question_->setHeadline(sentence({}, vault_.error().what));
        question_->setDetail(sentence({}, vault_.error().hint));
        go = tr("Try again");
        break;
    case Case::None: return;
    }
    question_->setEvidence(which == Case::Failed ? vault_.error().evidence : QString());
    if (go_ != nullptr && go_->text() == go && without_->text() == without)
        return; // new buttons would lose the focus, or a click that has begun
    question_->clearButtons();
    go_ = question_->addButton(go);
    without_ = question_->addButton(without);
    without_->setVisible(requiredFor_.isEmpty());
    connect(go_, &QPushButton::clicked, this, &VaultCard::submit);
    connect(without_, &QPushButton::clicked, &vault_, &SecretVault::goOnWithout);
    setTabOrder(passphrase_, again_);
    setTabOrder(again_, go_);
    setTabOrder(go_, without_);
}

void VaultCard::checkTyped()
{
    if (go_ == nullptr)
        return;
    QString message;
    const QString typed = passphrase_->text();
    bool complete = !typed.isEmpty();
    if (case_ == Case::NewPassphrase) {
        const auto missing = static_cast<int>(leastLength - typed.size());
        if (missing > 0 && !typed.isEmpty())
            message = tr("Enter at least %n more character(s).", nullptr, missing);
        else if (!again_->text().isEmpty() && !typed.startsWith(again_->text()))
            message = tr("The passphrases do not match.");
        complete = missing <= 0 && typed == again_->text();
    }
    if (case_ == Case::Failed)
        complete = true;
    message_->setText(message);
    go_->setEnabled(complete);
}

void VaultCard::submit()
{
    if (case_ == Case::Failed) {
        vault_.retry();
        return;
    }
    if (!go_->isEnabled()) {
        if (case_ == Case::NewPassphrase && again_->text().isEmpty())
            again_->setFocus();
        return;
    }
    if (vault_.status() == SecretVault::Status::Busy) {
        submitted_ = true;
        return;
    }
    const Secret passphrase(passphrase_->text());
    tried_ = case_ == Case::Passphrase;
    passphrase_->clear();
    again_->clear();
    vault_.unlock(passphrase);
}

} // namespace howdah::ui
