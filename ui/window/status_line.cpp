#include "ui/window/status_line.h"

#include <QLabel>
#include <QStatusBar>

namespace howdah::ui {

StatusLine::StatusLine(QStatusBar &bar) : icon_(new StateIcon(State::Ok, 14)), text_(new QLabel), work_(new QLabel)
{
    text_->setTextFormat(Qt::PlainText);
    work_->setTextFormat(Qt::PlainText);
    work_->setObjectName(QStringLiteral("work"));
    bar.setContentsMargins(12, 0, 12, 0); // in line with the mode bar's icon
    bar.addWidget(icon_);
    icon_->hide();
    bar.addWidget(text_, 1); // the bar stays visible while it is empty, so that the buttons above it do not move
    bar.addPermanentWidget(work_);
    bar.setSizeGripEnabled(false);
}

void StatusLine::say(State state, const QString &text)
{
    icon_->setState(state);
    text_->setText(text);
    icon_->setVisible(!text.isEmpty());
}

void StatusLine::setWork(const QString &text)
{
    work_->setText(text);
}

} // namespace howdah::ui
