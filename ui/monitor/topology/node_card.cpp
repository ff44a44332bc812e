#include "ui/monitor/topology/node_card.h"

#include <QKeyEvent>
#include <QPainter>

namespace howdah::ui {

NodeCard::NodeCard(QWidget *parent) : QAbstractButton(parent)
{
    setCheckable(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_Hover);
}

void NodeCard::paintEvent(QPaintEvent *event)
{
    const Tokens &tokens = tokensOf(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(event->rect());
    const Frame look = frame(tokens);
    const QColor ground = look.dashed ? tokens.unknown.soft : look.filled ? tokens.alternate : tokens.base;
    if (interior().contains(event->rect())) {
        painter.fillRect(event->rect(), ground);
    } else {
        if (isChecked() || hasFocus()) {
            painter.setPen(QPen(tokens.accent.text, 2));
            painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 5, 5);
        }
        painter.setPen(QPen(look.line, look.width, look.dashed ? Qt::DashLine : Qt::SolidLine));
        painter.setBrush(ground);
        painter.drawRoundedRect(QRectF(rect()).adjusted(3.5, 3.5, -3.5, -3.5), 4, 4);
    }
    paintInside(painter, tokens);
}

void NodeCard::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_Up:
    case Qt::Key_Down: Q_EMIT arrowPressed(static_cast<Qt::Key>(event->key())); return;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        setChecked(true);
        Q_EMIT opened();
        return;
    default: QAbstractButton::keyPressEvent(event);
    }
}

void NodeCard::mouseDoubleClickEvent(QMouseEvent *event)
{
    QAbstractButton::mouseDoubleClickEvent(event);
    Q_EMIT opened();
}

void NodeCard::contextMenuEvent(QContextMenuEvent *event)
{
    setChecked(true);
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    Q_EMIT menuRequested(byKey ? mapToGlobal(rect().center()) : event->globalPos());
}

} // namespace howdah::ui
