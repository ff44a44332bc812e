#include "ui/window/status_line.h"

#include <QLabel>
#include <QStatusBar>

namespace howdah::ui {

StatusLine::StatusLine(QStatusBar &bar)
    : bar_(bar), icon_(new StateIcon(State::Ok, 14)), text_(new QLabel), work_(new QLabel)
{
    text_->setTextFormat(Qt::PlainText);
    work_->setTextFormat(Qt::PlainText);
    work_->setObjectName(QStringLiteral("work"));
    bar.setContentsMargins(12, 0, 12, 0); // in line with the mode bar's icon
    bar.addWidget(icon_);
    bar.addWidget(text_, 1);
    bar.addPermanentWidget(work_);
    bar.setSizeGripEnabled(false);
}

void StatusLine::say(State state, const QString &text)
{
    icon_->setState(state);
    text_->setText(text);
    showWhatHasWords();
}

void StatusLine::setWork(const QString &text)
{
    work_->setText(text);
    showWhatHasWords();
}

void StatusLine::showWhatHasWords()
{
    icon_->setVisible(!text_->text().isEmpty());
    bar_.setVisible(!text_->text().isEmpty() || !work_->text().isEmpty()); // an empty one would only take room
}

} // namespace howdah::ui
