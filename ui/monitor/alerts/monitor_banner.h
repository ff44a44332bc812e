#pragma once

#include "ui/monitor/topology/cluster_picture.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace howdah::ui {

/// The operation, the failover or the worst finding, then what the loss of the leader would mean.
class MonitorBanner final : public QWidget {
    Q_OBJECT

public:
    explicit MonitorBanner(QWidget *parent = nullptr);

    /// `resumesAt`: when a pause was promised to end, UTC; invalid = it was not. News takes the place of the forecast.
    void setPicture(const ClusterPicture &picture, const QDateTime &resumesAt = {});
    [[nodiscard]] QString text() const;
    void setAllowed(bool resume); ///< may what the banner offers be asked for?

Q_SIGNALS:
    void resumeRequested();
    void actionRequested(const howdah::Alert &alert);

private:
    ChipLabel *chip_;
    QLabel *finding_;
    QLabel *whatIf_;
    QPushButton *resume_;
    QPushButton *offer_; ///< the action of offered_
    Alert offered_;
};

} // namespace howdah::ui
