#pragma once

#include "ui/monitor/topology/cluster_picture.h"

#include <QWidget>

#include <functional>

class QLabel;
class QPushButton;
class QTableView;

namespace howdah::ui {

class AlertModel;

/// Below the graph: the alerts, each with its next action.
class WatchPanel final : public QWidget {
    Q_OBJECT

public:
    explicit WatchPanel(QWidget *parent = nullptr);

    void show(const ClusterPicture &picture, const ClusterMonitor &monitor, qint64 now);
    /// May what the button for the chosen alert stands for be asked for?
    void setAllowed(const std::function<bool(const Alert &)> &allowed);
    /// A collapsible panel shrinks to its header while the list of alerts is empty.
    void setCollapsible(bool collapsible);

Q_SIGNALS:
    /// The way out that is offered for this alert: an operation, or the logs of its host.
    void wayOutRequested(const howdah::Alert &alert);
    void hostChosen(const QString &host);
    void maximumHeightChanged(); ///< it has collapsed or expanded

protected:
    bool event(QEvent *event) override;

private:
    void followAlert();
    void limitHeight();
    void requestHelp();

    AlertModel *alerts_;
    QTableView *alertTable_;
    QLabel *fine_;
    QPushButton *consequences_;
    QPushButton *wayOut_;
    QPushButton *host_;
    QPushButton *help_;
    QPushButton *copy_;
    const ClusterMonitor *monitor_ = nullptr;
    std::function<bool(const Alert &)> allowed_;
    bool collapsible_ = false;
};

/// What the button for an alert says; "" = there is nothing that the monitor could do about it.
[[nodiscard]] QString wayOutText(const Alert &alert);

} // namespace howdah::ui
