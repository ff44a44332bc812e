#include "ui/widgets/forms/open_editor.h"

#include <QPointer>
#include <QWidget>

namespace howdah::ui {

void takeTyped(QWidget &window)
{
    const QPointer<QWidget> editor = window.focusWidget();
    if (!editor || !editor->hasFocus())
        return;
    editor->clearFocus();
    if (editor && editor->isVisible()) // a cell's editor is closed by it
        editor->setFocus();
}

} // namespace howdah::ui
