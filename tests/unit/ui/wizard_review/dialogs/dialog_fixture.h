#pragma once

#include "ui/wizard/review/dialogs/deployment_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace howdah::test {

[[nodiscard]] inline std::string wordsOf(const QWidget &dialog)
{
    QString all;
    for (const QLabel *label : dialog.findChildren<QLabel *>())
        all += label->text() + '\n';
    return all.toStdString();
}

[[nodiscard]] inline QAbstractButton *buttonOf(const QWidget &dialog, const QString &beginning)
{
    for (QAbstractButton *button : dialog.findChildren<QAbstractButton *>()) {
        if (button->text().remove('&').startsWith(beginning))
            return button;
    }
    return nullptr;
}

inline void typeInto(const QWidget &dialog, const QString &name, const QString &text)
{
    for (QLineEdit *field : dialog.findChildren<QLineEdit *>()) {
        if (field->accessibleName() == name)
            field->setText(text);
    }
}

} // namespace howdah::test
