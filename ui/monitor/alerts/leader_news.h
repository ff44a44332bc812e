#pragma once

#include <QDateTime>
#include <QLabel>

namespace howdah::ui {

class ClusterMonitor;

/// The last change of the leader while it was watched. Nothing is wrong after a failover, and whoever comes back to the desk wants to know.
class LeaderNews final : public QLabel {
    Q_OBJECT

public:
    explicit LeaderNews(QWidget *parent = nullptr);

    void follow(const ClusterMonitor &monitor);

private:
    QString leader_;
    QDateTime seen_; ///< when it last led
};

} // namespace howdah::ui
