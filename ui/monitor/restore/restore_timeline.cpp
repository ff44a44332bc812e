#include "ui/monitor/restore/restore_timeline.h"

#include "ui/monitor/history/chart_scale.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"

#include <QKeyEvent>
#include <QPainter>

#include <cmath>

namespace howdah::ui {

namespace {

constexpr int timelineMargin = 10;
constexpr int bandTop = 12;
constexpr int bandHeight = 20;
constexpr qint64 shortestSpan = 600;
constexpr double zoomStep = 3;

} // namespace

RestoreTimeline::RestoreTimeline(QWidget *parent) : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Restorable period"));
    setToolTip(
        tr("Green periods are restorable, and dots are backups. Click or press the arrow keys to set the target. "
           "Scroll or press + and - to zoom."));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void RestoreTimeline::setHistory(std::vector<ClusterEvent> restorable, std::vector<BackupStatus> backups, qint64 now)
{
    restorable_ = std::move(restorable);
    backups_ = std::move(backups);
    const qint64 length = to_ == 0 ? 24 * 3600 : span();
    const bool showsNow = to_ == now_;
    now_ = now;
    first_ = backups_.empty() ? now : std::min(now, backups_.front().stopped);
    showRange(showsNow ? now - length : from_, length);
}

void RestoreTimeline::setTarget(qint64 target)
{
    const bool isNew = std::exchange(target_, target) != target;
    if (isNew && target != 0 && (target < from_ || target > to_))
        showRange(target < from_ ? target : target - span(), span());
    update();
}

void RestoreTimeline::showRange(qint64 from, qint64 length)
{
    const qint64 longest = std::max(shortestSpan, (now_ - first_) * 21 / 20);
    length = std::clamp(length, shortestSpan, longest);
    from_ = std::clamp(from, now_ - longest, now_ - length);
    to_ = from_ + length;
    update();
}

void RestoreTimeline::zoom(double factor, qint64 around)
{
    const double before = static_cast<double>(std::max<qint64>(1, span()));
    const qint64 length = std::max(shortestSpan, qRound64(before * factor));
    showRange(around - qRound64(static_cast<double>(around - from_) / before * static_cast<double>(length)), length);
}

void RestoreTimeline::zoomIn()
{
    zoom(1 / zoomStep, anchor());
}

void RestoreTimeline::zoomOut()
{
    zoom(zoomStep, anchor());
}

void RestoreTimeline::pick(qint64 time)
{
    Q_EMIT picked(std::max(first_, std::min(time, now_))); // a host's clock can be ahead
}

QSize RestoreTimeline::sizeHint() const
{
    return {600, bandTop + bandHeight + QFontMetrics(captionFont()).height() + 10};
}

double RestoreTimeline::placeOf(qint64 time) const
{
    const double share =
        static_cast<double>(std::clamp(time, from_, to_) - from_) / static_cast<double>(std::max<qint64>(1, span()));
    return timelineMargin + share * (width() - 2 * timelineMargin);
}

qint64 RestoreTimeline::timeAt(double place) const
{
    return from_ + qRound64((place - timelineMargin) / (width() - 2 * timelineMargin) * static_cast<double>(span()));
}

void RestoreTimeline::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left: pick(anchor() - span() / 60); return;
    case Qt::Key_Right: pick(anchor() + span() / 60); return;
    case Qt::Key_Home: pick(first_); return;
    case Qt::Key_End: pick(now_); return;
    case Qt::Key_Plus: zoomIn(); return;
    case Qt::Key_Minus: zoomOut(); return;
    default: QWidget::keyPressEvent(event);
    }
}

void RestoreTimeline::mousePressEvent(QMouseEvent *event)
{
    mouseMoveEvent(event);
}

void RestoreTimeline::mouseMoveEvent(QMouseEvent *event)
{
    if (event->buttons().testFlag(Qt::LeftButton))
        pick(timeAt(event->position().x()));
}

void RestoreTimeline::wheelEvent(QWheelEvent *event)
{
    zoom(std::pow(1.5, -event->angleDelta().y() / 120.0), timeAt(event->position().x()));
}

void RestoreTimeline::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = tokensOf(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(tokens.accent.text, 2) : QPen(tokens.line));
    painter.setBrush(tokens.base);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 3, 3);
    painter.setPen(tokens.ok.line);
    painter.setBrush(tokens.ok.soft);
    for (const ClusterEvent &period : restorable_) {
        const double begin = placeOf(period.from.toSecsSinceEpoch());
        if (const double end = placeOf(period.to.toSecsSinceEpoch()); end > begin)
            painter.drawRect(QRectF(begin, bandTop, end - begin, bandHeight));
    }
    constexpr double bottom = bandTop + bandHeight;
    painter.setFont(captionFont());
    for (const TimeTick &tick : timeTicks(from_, to_, std::max(1, width() / 70))) {
        const double place = placeOf(tick.when);
        painter.setPen(tokens.muted);
        painter.drawLine(QLineF(place, bottom, place, bottom + 4));
        const bool isMidnight = QDateTime::fromSecsSinceEpoch(tick.when).time() == QTime(0, 0);
        if (place > 24 && place < width() - 24)
            painter.drawText(QRectF(place - 40, bottom + 4, 80, height() - bottom - 6), Qt::AlignCenter,
                             isMidnight ? QLocale().toString(QDateTime::fromSecsSinceEpoch(tick.when), u"d MMM")
                                        : tick.text);
    }
    for (const BackupStatus &backup : backups_) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(backup.failed ? tokens.problem.text : tokens.ok.text);
        const double radius = backup.type == QLatin1String("full") ? 5 : 3;
        if (backup.stopped >= from_ && backup.stopped <= to_)
            painter.drawEllipse(QPointF(placeOf(backup.stopped), bandTop + bandHeight / 2.0), radius, radius);
        painter.setBrush(tokens.accent.text);
        for (const RestorePoint &point : backup.points) {
            const QPointF at(placeOf(point.time.toSecsSinceEpoch()), bandTop + bandHeight / 2.0);
            if (point.time.toSecsSinceEpoch() >= from_ && point.time.toSecsSinceEpoch() <= to_)
                painter.drawPolygon(
                    QPolygonF({at + QPointF(0, -5), at + QPointF(4, 0), at + QPointF(0, 5), at + QPointF(-4, 0)}));
        }
    }
    if (target_ < from_ || target_ > to_)
        return;
    const double place = placeOf(target_);
    painter.setPen(QPen(tokens.accent.text, 2));
    painter.setBrush(tokens.accent.text);
    painter.drawLine(QLineF(place, 6, place, bottom + 3));
    painter.drawPolygon(QPolygonF({QPointF(place - 4, 5), QPointF(place + 4, 5), QPointF(place, 10)}));
}

} // namespace howdah::ui
