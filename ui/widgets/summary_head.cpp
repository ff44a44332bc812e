#include "ui/widgets/summary_head.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QGridLayout>

namespace howdah::ui {

SummaryHead::SummaryHead(const QList<QWidget *> &buttons)
    : icon_(new StateIcon(State::Waiting, 20)), headline_(textLabel()), note_(textLabel())
{
    headline_->setFont(nameFont());
    note_->setForegroundRole(QPalette::PlaceholderText);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(1, 1);
    grid->addWidget(icon_, 0, 0);
    grid->addWidget(headline_, 0, 1);
    for (QWidget *button : buttons)
        grid->addWidget(button, 0, grid->columnCount(), Qt::AlignTop);
    grid->addWidget(note_, 1, 1, 1, -1);
}

void SummaryHead::setSummary(State state, const QString &headline, const QString &note)
{
    icon_->setState(state);
    headline_->setText(headline);
    note_->setText(note);
}

QString SummaryHead::text() const
{
    return headline_->text() + u'\n' + note_->text();
}

} // namespace howdah::ui
