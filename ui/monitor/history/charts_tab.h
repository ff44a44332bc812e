#pragma once

#include "core/history/stored_readings.h"
#include "ui/document/workspace.h"
#include "ui/monitor/history/history_keeper.h"
#include "ui/monitor/history/time_chart.h"
#include "ui/monitor/monitor_tab.h"

class QLabel;
class QListWidget;

namespace howdah::ui {

class TroubleLine;
class ViewSwitch;

/// How the members were over time, from Prometheus and from what this computer has recorded.
class ChartsTab final : public MonitorTab {
    Q_OBJECT

public:
    ChartsTab(const Workspace &workspace, const HistoryKeeper &keeper, QWidget *parent = nullptr);

    [[nodiscard]] bool isReading() const { return work_.isRunning() || fetching_.isRunning(); }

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

    [[nodiscard]] static Found readFiles(const Project &project, const ChartFrame &frame, const MemberReadings &stored);
    [[nodiscard]] QWidget *makeCharts();
    void read();
    void fetch(const ChartFrame &frame);
    void showFound();
    void colorMembers();

    const ClusterMonitor &monitor_;
    const HistoryKeeper &keeper_;
    const Project project_;
    PrometheusClient prometheus_; ///< used by `fetching_` while it runs
    ViewSwitch *span_;
    QLabel *note_;
    TroubleLine *trouble_;
    QListWidget *members_;
    std::vector<TimeChart *> charts_;
    Found found_;
    Result<MemberReadings> stored_;
    qint64 storedStep_ = 0;
    QStringList storedMounts_; ///< empty until a member has answered
    qint64 storedUntil_ = 0;
    QTimer again_;
    Background fetching_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
