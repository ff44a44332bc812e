#include "ui/window/status_line.h"

#include <QAction>
#include <QLabel>
#include <QStatusBar>
#include <QToolButton>

namespace howdah::ui {

StatusLine::StatusLine(QStatusBar &bar, QAction *showWork)
    : icon_(new StateIcon(State::Ok, 14)), text_(new QLabel), work_(new QToolButton)
{
    text_->setObjectName(QStringLiteral("result"));
    text_->setTextFormat(Qt::PlainText);
    text_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    work_->setAutoRaise(true);
    work_->setFixedHeight(text_->fontMetrics().height() + 2);
    QObject::connect(work_, &QToolButton::clicked, showWork, &QAction::trigger);
    work_->setObjectName(QStringLiteral("work"));
    bar.setContentsMargins(12, 0, 12, 0);
    bar.addWidget(icon_);
    icon_->hide();
    bar.addWidget(text_, 1); // the bar stays visible while it is empty, so that the buttons above it do not move
    bar.addPermanentWidget(work_);
    work_->hide();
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
    work_->setVisible(!text.isEmpty());
}

} // namespace howdah::ui
