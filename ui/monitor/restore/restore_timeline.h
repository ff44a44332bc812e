#pragma once

#include "core/cluster/journal/events.h"

#include <QWidget>

namespace howdah::ui {

/// The restorable periods, the backups and the recovery target on a time axis. A click or the arrow keys pick a time; the wheel and
/// the keys + and - zoom. Times are seconds since the epoch.
class RestoreTimeline final : public QWidget {
    Q_OBJECT

public:
    explicit RestoreTimeline(QWidget *parent = nullptr);

    /// The first call shows the last day.
    void setHistory(std::vector<ClusterEvent> restorable, std::vector<BackupStatus> backups, qint64 now);
    /// Scrolls to it if necessary. 0 = none.
    void setTarget(qint64 target);
    void zoomIn();
    void zoomOut();
    [[nodiscard]] qint64 span() const { return to_ - from_; }
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {240, sizeHint().height()}; }

Q_SIGNALS:
    void picked(qint64 time);

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;

private:
    [[nodiscard]] double placeOf(qint64 time) const;
    [[nodiscard]] qint64 timeAt(double place) const;
    [[nodiscard]] qint64 anchor() const { return target_ == 0 ? to_ : std::clamp(target_, from_, to_); }
    void showRange(qint64 from, qint64 length);
    void zoom(double factor, qint64 around);
    void pick(qint64 time);

    std::vector<ClusterEvent> restorable_;
    std::vector<BackupStatus> backups_;
    qint64 first_ = 0; ///< the end of the oldest backup
    qint64 now_ = 0;
    qint64 from_ = 0; ///< the visible range
    qint64 to_ = 0;
    qint64 target_ = 0;
};

} // namespace howdah::ui
