#include "ui/document/secrets/secret_field.h"

#include "ui/theme/icons.h"
#include "ui/widgets/forms/finished_entry.h"
#include "ui/widgets/state_icon.h"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>

namespace howdah::ui {

SecretField::SecretField(SecretVault &vault, QString name, Typing typing, QWidget *parent)
    : QWidget(parent),
      vault_(vault),
      name_(std::move(name)),
      typing_(typing),
      edit_(new QLineEdit),
      eye_(edit_->addAction(icon(QStringLiteral("view-visible")), QLineEdit::TrailingPosition)),
      missing_(new StateIcon(State::Warning))
{
    eye_->setText(tr("Show the value"));
    eye_->setToolTip(tr("Show the value (F8)"));
    eye_->setCheckable(true);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(edit_, 1);
    layout->addWidget(missing_, 0, Qt::AlignVCenter);
    setFocusProxy(edit_);

    hideTimer_.setSingleShot(true);
    hideTimer_.setInterval(std::chrono::seconds(30));
    connect(&hideTimer_, &QTimer::timeout, this, &SecretField::hideStoredValue);
    connect(eye_, &QAction::toggled, this, &SecretField::setRevealed);
    connect(edit_, &QLineEdit::textEdited, this, [this] { showsStored_ = false; });
    // A member owns the filter, because the focus can still leave the field after this object has been destroyed.
    onEntryFinished(*edit_, hideTimer_, [this] { keep(); });
    connect(edit_, &QLineEdit::textChanged, this, &SecretField::follow);
    connect(&vault_, &SecretVault::changed, this, &SecretField::hideStoredValue);
    connect(&vault_, &SecretVault::changed, this, &SecretField::follow);
    connect(&vault_, &SecretVault::statusChanged, this, &SecretField::follow);
    setRevealed(false);
    follow();
}

void SecretField::setRevealed(bool revealed)
{
    edit_->setEchoMode(revealed || typing_ == Typing::Shown ? QLineEdit::Normal : QLineEdit::Password);
    edit_->setInputMethodHints(Qt::ImhHiddenText | Qt::ImhSensitiveData | Qt::ImhNoPredictiveText);
    if (revealed && edit_->text().isEmpty() && vault_.has(name_)) {
        showsStored_ = true;
        edit_->setText(QString::fromUtf8(vault_.secrets().value(name_).reveal()));
        hideTimer_.start();
    } else if (!revealed && showsStored_) {
        showsStored_ = false;
        edit_->setText({});
    }
}

void SecretField::hideStoredValue()
{
    if (showsStored_)
        eye_->setChecked(false);
}

void SecretField::hideEvent(QHideEvent *event)
{
    hideStoredValue();
    QWidget::hideEvent(event);
}

void SecretField::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_F8)
        eye_->toggle();
    else
        QWidget::keyPressEvent(event);
}

void SecretField::keep()
{
    const QString typed = edit_->text().trimmed(); // keys are pasted, often with a line's end
    if (typed.isEmpty() || showsStored_)
        return;
    edit_->setText({}); // unlike clear(), this also empties the undo history
    eye_->setChecked(false);
    vault_.set(name_, Secret(typed));
}

void SecretField::follow()
{
    edit_->setAccessibleName(accessibleName());
    const bool has = vault_.has(name_);
    const bool isLocked =
        vault_.status() == SecretVault::Status::Closed
        || (vault_.status() == SecretVault::Status::Refused && vault_.needs() == StoreNeed::Passphrase);
    const QString state = has        ? tr("Stored with the secrets, not in the project file.")
                          : isLocked ? tr("The secrets are locked.")
                                     : tr("Required");
    edit_->setPlaceholderText(has ? QString(8, QChar(0x2022)) : state);
    edit_->setAccessibleDescription(state);
    edit_->setToolTip(state);
    eye_->setVisible(has || typing_ == Typing::Hidden);
    missing_->setVisible(!has && edit_->text().isEmpty());
}

} // namespace howdah::ui
