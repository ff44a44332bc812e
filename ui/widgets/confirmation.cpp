#include "ui/widgets/confirmation.h"

#include <QPushButton>

namespace howdah::ui {

Confirmation::Confirmation(const QString &title, const QString &question, const QString &detail, QWidget *parent)
    : QMessageBox(NoIcon, title, question, Cancel, parent)
{
    setTextFormat(Qt::PlainText);
    setInformativeText(detail);
    setAttribute(Qt::WA_DeleteOnClose);
    setDefaultButton(Cancel);
}

QPushButton *Confirmation::addAnswer(const QString &text, bool isDangerous)
{
    QPushButton *answer = addButton(text, AcceptRole);
    if (isDangerous)
        answer->setProperty("tone", QStringLiteral("danger"));
    return answer;
}

QPushButton *Confirmation::addDiscard(const QString &text)
{
    QPushButton *answer = addButton(text, DestructiveRole);
    answer->setProperty("tone", QStringLiteral("danger"));
    return answer;
}

} // namespace howdah::ui
