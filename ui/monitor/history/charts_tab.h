#pragma once

#include "ui/monitor/history/history_keeper.h"
#include "ui/monitor/history/time_chart.h"
#include "ui/monitor/monitor_tab.h"

class QLabel;
class QListWidget;

namespace howdah::ui {

class TroubleLine;
class ViewSwitch;

/// How the members were over time, from what this computer kept while it watched them.
class ChartsTab final : public MonitorTab {
    Q_OBJECT

public:
    ChartsTab(const ClusterMonitor &monitor, const HistoryKeeper &keeper, QWidget *parent = nullptr);

    [[nodiscard]] bool isReading() const { return work_.isRunning(); }

protected:
    void startPolling() override;
    void stopPolling() override;
    [[nodiscard]] const Background &worker() const override { return work_; }
    void changeEvent(QEvent *event) override;

private:
    struct Found {
        ChartFrame frame;
        QMap<Figure, std::vector<ChartLine>> lines{};
        QString trouble{};
    };

    [[nodiscard]] static Found readFiles(const Project &project, const ChartFrame &frame);
    [[nodiscard]] QWidget *makeCharts();
    void read();
    void showFound();
    void colorMembers();

    const ClusterMonitor &monitor_;
    const HistoryKeeper &keeper_;
    const Project project_;
    ViewSwitch *span_;
    QLabel *note_;
    TroubleLine *trouble_;
    QListWidget *members_;
    std::vector<TimeChart *> charts_;
    Found found_;
    QTimer again_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
