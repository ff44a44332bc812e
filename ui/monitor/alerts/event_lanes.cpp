#include "ui/monitor/alerts/event_lanes.h"

#include "ui/monitor/alerts/event_text.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/text.h"
#include "ui/widgets/text_line.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QTextDocument>
#include <QToolTip>

#include <algorithm>
#include <iterator>

namespace howdah::ui {

namespace {

constexpr int rightMargin = 12;
constexpr double leastBlock = 8;

/// Steps of the axis that people count in, in minutes.
int stepFor(qint64 minutes, int room)
{
    for (const int step : {5, 10, 30, 60, 120, 240, 360, 720, 1440, 2 * 1440, 7 * 1440}) {
        if (minutes / step * 84 <= room)
            return step;
    }
    return 14 * 1440;
}

} // namespace

EventLanes::EventLanes(std::vector<EventLane> lanes, QWidget *parent) : QWidget(parent), lanes_(std::move(lanes))
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Event chart"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void EventLanes::setEvents(const std::vector<ClusterEvent> &events, const QDateTime &from, const QDateTime &now)
{
    const std::size_t before = events_.size();
    events_ = events;
    std::erase_if(events_, [this](const ClusterEvent &event) { return laneOf(event) == std::ssize(lanes_); });
    if (events_.size() != before)
        current_ = -1;
    from_ = from;
    now_ = now;
    update();
}

int EventLanes::laneOf(const ClusterEvent &event) const
{
    return static_cast<int>(std::find(lanes_.begin(), lanes_.end(), event.lane) - lanes_.begin());
}

int EventLanes::laneHeight() const
{
    return QFontMetrics(captionFont()).height() + 12;
}

int EventLanes::left() const
{
    int widest = 0;
    for (const EventLane lane : lanes_)
        widest = std::max(widest, QFontMetrics(font()).horizontalAdvance(laneTitle(lane)));
    return widest + 24;
}

QSize EventLanes::sizeHint() const
{
    return {700, static_cast<int>(lanes_.size()) * laneHeight() + QFontMetrics(captionFont()).height() + 10};
}

double EventLanes::x(const QDateTime &time) const
{
    const double all = static_cast<double>(std::max<qint64>(1, from_.msecsTo(now_)));
    const double share = std::clamp(static_cast<double>(from_.msecsTo(time)) / all, 0.0, 1.0);
    return left() + share * (width() - left() - rightMargin);
}

QRectF EventLanes::blockOf(const ClusterEvent &event) const
{
    const bool goesOn = event.lane == EventLane::Leader && !event.to.isValid();
    const double begin = x(event.from);
    const double end = goesOn ? x(now_) : event.to.isValid() ? x(event.to) : begin;
    return {begin, laneOf(event) * laneHeight() + 4.0, std::max(end - begin, leastBlock), laneHeight() - 8.0};
}

int EventLanes::eventAt(const QPoint &place) const
{
    for (int i = static_cast<int>(events_.size()) - 1; i >= 0; --i) {
        if (blockOf(events_[static_cast<std::size_t>(i)]).adjusted(-2, -2, 2, 2).contains(place))
            return i;
    }
    return -1;
}

const ClusterEvent *EventLanes::chosen() const
{
    return current_ >= 0 && current_ < static_cast<int>(events_.size()) ? &events_[static_cast<std::size_t>(current_)]
                                                                        : nullptr;
}

void EventLanes::choose(int index)
{
    current_ = index;
    if (index >= 0) {
        const ClusterEvent &event = events_[static_cast<std::size_t>(index)];
        setAccessibleDescription(
            QStringLiteral("%1, %2, %3, %4").arg(laneTitle(event.lane), timeText(event), event.text, event.detail));
    }
    update();
}

void EventLanes::keyPressEvent(QKeyEvent *event)
{
    const int last = static_cast<int>(events_.size()) - 1;
    switch (event->key()) {
    case Qt::Key_Left: choose(current_ < 0 ? last : std::max(0, current_ - 1)); return;
    case Qt::Key_Right: choose(std::min(last, current_ + 1)); return;
    case Qt::Key_Home: choose(std::min(0, last)); return;
    case Qt::Key_End: choose(last); return;
    default: QWidget::keyPressEvent(event);
    }
}

void EventLanes::mousePressEvent(QMouseEvent *event)
{
    choose(eventAt(event->pos()));
}

bool EventLanes::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    if (const int index = eventAt(help->pos()); index >= 0) {
        const ClusterEvent &found = events_[static_cast<std::size_t>(index)];
        QToolTip::showText(help->globalPos(),
                           Qt::convertFromPlainText(
                               QStringList{found.text, timeText(found), found.detail}.join(QLatin1Char('\n')).trimmed(),
                               Qt::WhiteSpaceNormal));
    } else {
        QToolTip::hideText();
    }
    return true;
}

void EventLanes::paintTimes(QPainter &painter) const
{
    const Tokens &tokens = tokensOf(palette());
    const int bottom = static_cast<int>(lanes_.size()) * laneHeight();
    const int step = stepFor(from_.secsTo(now_) / 60, width() - left());
    const qint64 seconds = 60LL * step;
    // Marks stand at whole hours and days of this computer's time.
    const qint64 ahead = from_.toLocalTime().offsetFromUtc();
    qint64 at = ((from_.toSecsSinceEpoch() + ahead) / seconds + 1) * seconds - ahead;
    painter.setFont(captionFont());
    for (; at < now_.toSecsSinceEpoch(); at += seconds) {
        const QDateTime time = QDateTime::fromSecsSinceEpoch(at);
        const int place = qRound(x(time));
        painter.setPen(tokens.line);
        painter.drawLine(place, 0, place, bottom);
        painter.setPen(tokens.muted);
        const QString text = QLocale().toString(time, step < 1440 ? u"HH:mm" : u"d MMM");
        if (place + 30 < width() - rightMargin)
            painter.drawText(QRect(place - 40, bottom + 2, 80, QFontMetrics(captionFont()).height()), Qt::AlignCenter,
                             text);
    }
    painter.setPen(QPen(tokens.accent.text, 2));
    painter.drawLine(width() - rightMargin, 0, width() - rightMargin, bottom);
}

void EventLanes::paintBlock(QPainter &painter, const ClusterEvent &event, bool chosen, double room) const
{
    const Tokens &tokens = tokensOf(palette());
    const bool isGood = event.lane == EventLane::Restorable;
    const Tone tone = event.bad                         ? Tone::Problem
                      : event.lane == EventLane::Leader ? Tone::Leader
                      : isGood                          ? Tone::Ok
                                                        : Tone::Neutral;
    const QRectF block = blockOf(event);
    painter.setPen(QPen(chosen ? tokens.accent.text : tokens.of(tone).line, chosen ? 2 : 1));
    painter.setBrush(tokens.of(tone).soft);
    painter.drawRoundedRect(block.adjusted(0.5, 0.5, -0.5, -0.5), 2, 2);
    const bool isInside = block.width() >= 40;
    if (!isInside && (room <= 40 || isGood)) // beside a restorable period is one that is not
        return;
    const QRect label =
        (isInside ? block.adjusted(6, 0, -4, 0) : QRectF(block.right() + 4, block.top(), room - 8, block.height()))
            .toRect();
    paintText(painter, label, fittingParts(event.text, captionFont(), label.width()), captionFont(),
              tokens.of(tone).text);
}

void EventLanes::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = tokensOf(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (std::size_t i = 0; i < lanes_.size(); ++i) {
        painter.setFont(font());
        painter.setPen(tokens.text);
        painter.drawText(QRect(10, static_cast<int>(i) * laneHeight(), left() - 10, laneHeight()),
                         Qt::AlignLeft | Qt::AlignVCenter, laneTitle(lanes_[i]));
    }
    if (!from_.isValid())
        return;
    paintTimes(painter);
    for (std::size_t i = 0; i < events_.size(); ++i) {
        // What stands beside a small block ends where the next one of its lane begins.
        double next = width() - rightMargin;
        for (std::size_t j = i + 1; j < events_.size(); ++j) {
            if (events_[j].lane == events_[i].lane) {
                next = blockOf(events_[j]).left();
                break;
            }
        }
        paintBlock(painter, events_[i], static_cast<int>(i) == current_, next - blockOf(events_[i]).right());
    }
    if (hasFocus()) {
        painter.setPen(QPen(tokens.accent.text, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
}

} // namespace howdah::ui
