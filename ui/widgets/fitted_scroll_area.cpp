#include "ui/widgets/fitted_scroll_area.h"

#include <QEvent>
#include <QScrollBar>

#include <algorithm>

namespace howdah::ui {

FittedScrollArea::FittedScrollArea(QWidget *content, QWidget *parent) : QScrollArea(parent)
{
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    setWidget(content); // which installs the event filter
}

QSize FittedScrollArea::sizeHint() const
{
    // With room for the bar: one that is there for a moment would wrap a line, and stay because of that line.
    const int room = std::max(width(), minimumSizeHint().width()) - verticalScrollBar()->sizeHint().width();
    return {minimumSizeHint().width(), std::max(widget()->heightForWidth(room),
                                                widget()->hasHeightForWidth() ? 0 : widget()->sizeHint().height())};
}

QSize FittedScrollArea::minimumSizeHint() const
{
    return {widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width(), 0};
}

bool FittedScrollArea::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == widget() && (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize))
        updateGeometry();
    return QScrollArea::eventFilter(watched, event);
}

} // namespace howdah::ui
