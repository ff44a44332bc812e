#include "ui/widgets/viewers/find_field.h"

#include <QKeyEvent>
#include <QPlainTextEdit>
#include <QShortcut>

namespace howdah::ui {

FindField::FindField(QPlainTextEdit &searched, QWidget *parent) : QLineEdit(parent), searched_(searched)
{
    setAccessibleName(tr("Find"));
    setPlaceholderText(tr("Find (%1)").arg(QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText)));
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, this,
            [this] { setFocus(Qt::ShortcutFocusReason); });
    connect(this, &QLineEdit::textChanged, this, [this] { findFrom(searched_.textCursor().selectionStart()); });
}

void FindField::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) // a dialog would press its default button
        findFrom(searched_.textCursor().selectionEnd());
    else
        QLineEdit::keyPressEvent(event);
}

void FindField::findFrom(int position)
{
    QTextCursor found = searched_.document()->find(text(), position);
    if (found.isNull())
        found = searched_.document()->find(text());
    if (found.isNull()) {
        found = searched_.textCursor();
        found.setPosition(position);
    }
    searched_.setTextCursor(found);
}

} // namespace howdah::ui
