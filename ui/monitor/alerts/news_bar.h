#pragma once

#include "ui/document/cluster_monitor.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace howdah::ui {

class ChipLabel;

/// Below the banner: lost transactions until they are acknowledged, and otherwise the incidents since this user last looked.
class NewsBar final : public QWidget {
    Q_OBJECT

public:
    explicit NewsBar(ClusterMonitor &monitor, QWidget *parent = nullptr);

    /// While the banner itself reports a failover, only a loss is shown.
    void refresh(bool bannerHasFailover);

Q_SIGNALS:
    void eventsRequested();
    void acknowledgmentRequested(); ///< of the losses that the cluster has recorded

private:
    [[nodiscard]] std::vector<Incident> unseenIncidents() const;
    void dismiss();

    ClusterMonitor &monitor_;
    ChipLabel *chip_;
    QLabel *text_;
    QPushButton *dismiss_;
    std::vector<Incident> losses_;       ///< that are shown
    QMap<QString, QDateTime> dismissed_; ///< by project
    bool bannerHasFailover_ = false;
};

} // namespace howdah::ui
