#pragma once

#include "core/cluster/journal/events.h"
#include "core/history/reading.h"

#include <QWidget>

namespace howdah::ui {

struct ChartLine {
    QString member;
    int place = 0; ///< in the project, for its colour
    std::vector<Stretch> stretches;
};

/// What all charts of a window have in common. Seconds since the epoch.
struct ChartFrame {
    qint64 from = 0;
    qint64 to = 1;
    qint64 step = 1; ///< between two points
    std::vector<ClusterEvent> marks{};
};

/// One figure over time, a line a member, with a mark at each operation and incident. Where nothing was seen it is shaded: nothing is guessed.
class TimeChart final : public QWidget {
    Q_OBJECT

public:
    explicit TimeChart(Figure figure, QWidget *parent = nullptr);

    [[nodiscard]] Figure figure() const { return figure_; }
    void setLines(std::vector<ChartLine> lines, ChartFrame frame);
    /// The moment, each member's figure then, and what happened around it; a line each.
    [[nodiscard]] QString textAt(qint64 when) const;
    [[nodiscard]] QSize minimumSizeHint() const override { return {240, 70}; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;

private:
    [[nodiscard]] QRectF area() const;
    [[nodiscard]] double xOf(qint64 when, const QRectF &area) const;
    void paintAxes(QPainter &painter, const QRectF &area) const;
    void paintMarks(QPainter &painter, const QRectF &area) const;
    void paintStretch(QPainter &painter, const QRectF &area, const Stretch &stretch) const;

    Figure figure_;
    std::vector<ChartLine> lines_;
    ChartFrame frame_;
    double top_ = 1;
};

} // namespace howdah::ui
