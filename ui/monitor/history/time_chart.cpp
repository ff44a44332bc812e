#include "ui/monitor/history/time_chart.h"

#include "core/base/moment.h"
#include "ui/monitor/history/chart_scale.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"

#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr std::size_t fewLines = 4; ///< more are drawn thin, which is also several times as fast
constexpr int marksTold = 6;

std::optional<double> valueNear(const ChartLine &line, qint64 when, qint64 reach)
{
    std::optional<double> value;
    for (const Stretch &stretch : line.stretches) {
        for (const FigurePoint &point : stretch) {
            if (const qint64 apart = std::abs(point.when - when); apart <= reach) {
                reach = apart;
                value = point.value;
            }
        }
    }
    return value;
}

} // namespace

TimeChart::TimeChart(Figure figure, QWidget *parent) : QWidget(parent), figure_(figure)
{
    setMouseTracking(true);
    setFont(captionFont());
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void TimeChart::setLines(std::vector<ChartLine> lines, ChartFrame frame)
{
    lines_ = std::move(lines);
    frame_ = std::move(frame);
    std::erase_if(lines_, [](const ChartLine &line) { return line.stretches.empty(); });
    double most = 0;
    for (const ChartLine &line : lines_) {
        for (const Stretch &stretch : line.stretches) {
            for (const FigurePoint &point : stretch)
                most = std::max(most, point.value);
        }
    }
    top_ = axisTop(figure_, most);
    setAccessibleDescription(textAt(frame_.to));
    update();
}

QString TimeChart::textAt(qint64 when) const
{
    QStringList text{momentText(QDateTime::fromSecsSinceEpoch(when))};
    for (const ChartLine &line : lines_) {
        const std::optional<double> value = valueNear(line, when, std::max(frame_.step, longestBlink / 2));
        text << QStringLiteral("%1: %2").arg(line.member, value ? figureText(figure_, *value) : tr("no data"));
    }
    QStringList happened;
    for (const ClusterEvent &mark : frame_.marks) {
        if (std::abs(mark.from.toSecsSinceEpoch() - when) <= (frame_.to - frame_.from) / 80)
            happened << QStringLiteral("▾ ") + mark.text;
    }
    return (text + happened.mid(0, marksTold)).join(QLatin1Char('\n'));
}

void TimeChart::mouseMoveEvent(QMouseEvent *event)
{
    const double share = std::clamp((event->position().x() - area().left()) / area().width(), 0.0, 1.0);
    const qint64 when = frame_.from + qRound64(share * static_cast<double>(frame_.to - frame_.from));
    QToolTip::showText(event->globalPosition().toPoint(), textAt(when), this);
}

QRectF TimeChart::area() const
{
    // The same in every chart: a moment lies below itself.
    const int axis = fontMetrics().horizontalAdvance(QStringLiteral("512 MiB/s")) + 8;
    return rect().adjusted(axis, fontMetrics().height() / 2, -8, -fontMetrics().height() - 4);
}

double TimeChart::xOf(qint64 when, const QRectF &area) const
{
    return area.left()
           + area.width() * static_cast<double>(std::clamp(when, frame_.from, frame_.to) - frame_.from)
                 / static_cast<double>(frame_.to - frame_.from);
}

void TimeChart::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = tokensOf(palette());
    const QRectF inner = area();
    QPainter painter(this);
    QRegion unseen(inner.toRect());
    for (const ChartLine &line : lines_) {
        for (const Stretch &stretch : line.stretches)
            unseen -= QRectF(QPointF(xOf(stretch.front().when - frame_.step, inner), 0),
                             QPointF(xOf(stretch.back().when + frame_.step, inner), height()))
                          .toAlignedRect();
    }
    for (const QRect &gap : unseen)
        painter.fillRect(gap, tokens.unknown.soft);
    if (lines_.empty()) {
        painter.setPen(tokens.unknown.text);
        painter.drawText(inner, Qt::AlignCenter, tr("no data for this period"));
        return;
    }
    paintAxes(painter, inner);
    painter.setRenderHint(QPainter::Antialiasing);
    paintMarks(painter, inner);
    for (const ChartLine &line : lines_) {
        const QColor color = lineColor(line.place, tokens);
        painter.setPen(QPen(color, lines_.size() <= fewLines ? 1.6 : 0));
        painter.setBrush(color);
        for (const Stretch &stretch : line.stretches)
            paintStretch(painter, inner, stretch);
    }
}

void TimeChart::paintAxes(QPainter &painter, const QRectF &area) const
{
    const Tokens &tokens = tokensOf(palette());
    const double row = fontMetrics().height();
    for (const double share : {0.0, 0.5, 1.0}) {
        const double level = area.bottom() - share * area.height();
        painter.setPen(tokens.line);
        painter.drawLine(QLineF(area.left(), level, area.right(), level));
        // In a low chart, only the labels that do not overlap are drawn.
        if (share < 1 && area.height() < (share > 0 ? 2 : 1) * row)
            continue;
        painter.setPen(tokens.muted);
        painter.drawText(QRectF(0, level - row / 2, area.left() - 6, row), Qt::AlignRight,
                         figureText(figure_, share * top_));
    }
    const double room = 3.4 * row;
    for (const TimeTick &tick : timeTicks(frame_.from, frame_.to, static_cast<int>(area.width() / room))) {
        const double at = xOf(tick.when, area);
        painter.drawLine(QLineF(at, area.bottom(), at, area.bottom() + 3));
        if (at + fontMetrics().horizontalAdvance(tick.text) / 2.0 <= width())
            painter.drawText(QRectF(at - room, area.bottom() + 4, 2 * room, row), Qt::AlignHCenter, tick.text);
    }
}

void TimeChart::paintMarks(QPainter &painter, const QRectF &area) const
{
    const Tokens &tokens = tokensOf(palette());
    for (const ClusterEvent &mark : frame_.marks) {
        const QPointF tip(qRound(xOf(mark.from.toSecsSinceEpoch(), area)) + 0.5, area.top());
        const auto &tone = mark.bad ? tokens.problem : mark.isLandmark ? tokens.accent : tokens.leader;
        painter.setPen(QPen(tone.line, 0, Qt::DashLine));
        painter.drawLine(tip, QPointF(tip.x(), area.bottom()));
        painter.setPen(Qt::NoPen);
        painter.setBrush(tone.text);
        painter.drawPolygon(QPolygonF({tip, tip + QPointF(-4, -6), tip + QPointF(4, -6)}));
    }
}

void TimeChart::paintStretch(QPainter &painter, const QRectF &area, const Stretch &stretch) const
{
    const auto pointOf = [&](const FigurePoint &point) {
        return QPointF(xOf(point.when, area), area.bottom() - area.height() * point.value / top_);
    };
    // Piece by piece: one wide line that crosses itself a hundred times takes several frames to fill.
    std::vector<QLineF> pieces;
    pieces.reserve(stretch.size());
    QPointF before = pointOf(stretch.front());
    for (const FigurePoint &point : stretch) {
        const QPointF here = pointOf(point);
        if (figure_ != Figure::Checkpoints)
            pieces.emplace_back(before, here);
        else if (point.value > 0)
            pieces.emplace_back(QPointF(here.x(), area.bottom()), here);
        before = here;
    }
    painter.drawLines(pieces.data(), static_cast<int>(pieces.size()));
    if (stretch.size() == 1)
        painter.drawEllipse(before, 1.2, 1.2);
}

} // namespace howdah::ui
