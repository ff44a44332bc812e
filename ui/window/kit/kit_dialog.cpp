#include "ui/window/kit/kit_dialog.h"

#include "ui/document/sentence.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/text.h"

#include <QAccessible>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

namespace howdah::ui {

KitDialog::KitDialog(const QString &title, QWidget *parent)
    : QDialog(parent),
      introduction_(textLabel()),
      form_(new QFormLayout),
      message_(textLabel()),
      buttons_(new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel)),
      action_(buttons_->button(QDialogButtonBox::Ok))
{
    setProperty("helpTopic", QStringLiteral("recovery-kit.md"));
    setWindowTitle(title);
    setWindowModality(Qt::WindowModal);
    message_->setObjectName(QStringLiteral("message"));
    action_->setObjectName(QStringLiteral("action"));

    auto *content = new QWidget;
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(12);
    column->addWidget(introduction_);
    column->addLayout(form_);
    column->addStretch(1);
    QScrollArea *area = scrolled(content);
    area->setFocusPolicy(Qt::NoFocus);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    layout->addWidget(area, 1);
    layout->addWidget(message_);
    layout->addWidget(buttons_);

    connect(buttons_, &QDialogButtonBox::accepted, this, [this] {
        if (!work_.isRunning())
            accept();
    });
    connect(buttons_, &QDialogButtonBox::rejected, this, &KitDialog::reject);
}

void KitDialog::reject()
{
    if (!work_.isRunning())
        QDialog::reject();
}

void KitDialog::addRow(const QString &label, QWidget *editor, const char *id, int row)
{
    QWidget *input = editor->focusProxy() != nullptr ? editor->focusProxy() : editor;
    auto *name = new QLabel(label);
    name->setTextFormat(Qt::PlainText);
    name->setBuddy(input);
    input->setObjectName(QLatin1String(id));
    input->setAccessibleName(QString(label).remove(QLatin1Char('&')));
    form_->insertRow(row, name, editor);
}

QLineEdit *KitDialog::addPassphraseRow(const QString &label, const char *id, int row)
{
    auto *field = new QLineEdit;
    field->setEchoMode(QLineEdit::Password);
    addRow(label, field, id, row);
    return field;
}

void KitDialog::showMessage(const QString &text)
{
    message_->setText(breakable(text));
    QAccessibleEvent event(message_, QAccessible::Alert);
    QAccessible::updateAccessibility(&event);
}

void KitDialog::showError(const Error &error)
{
    showMessage(QStringList{sentence({}, error.what), error.evidence, sentence({}, error.hint)}
                    .join(QLatin1Char('\n'))
                    .replace(QLatin1String("\n\n"), QLatin1String("\n")));
}

} // namespace howdah::ui
