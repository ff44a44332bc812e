#pragma once

#include "core/cluster/journal/event_list.h"
#include "ui/document/cluster_monitor.h"
#include "ui/monitor/monitor_tab.h"

#include <QTimer>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QTreeWidget;

namespace howdah::ui {

/// Incidents, operations, problems and backups, newest first. What Monitor has observed meanwhile is folded below each.
class EventsTab final : public MonitorTab {
    Q_OBJECT

public:
    explicit EventsTab(ClusterMonitor &monitor, QWidget *parent = nullptr);

Q_SIGNALS:
    void logsRequested(const QDateTime &from, const QDateTime &until);

protected:
    void startPolling() override;
    void stopPolling() override;
    [[nodiscard]] const Background &worker() const override { return work_; }

private:
    [[nodiscard]] QLayout *makeFilters();
    [[nodiscard]] QLayout *makeButtons();
    [[nodiscard]] std::vector<EventEntry> matchingEntries() const;
    [[nodiscard]] const EventEntry *current() const;
    void refresh();
    void updateButtons();
    void copyReport();
    void exportEvents();

    ClusterMonitor &monitor_;
    std::vector<EventEntry> entries_; ///< in the order of the rows
    QLineEdit *filter_;
    QComboBox *category_;
    QComboBox *range_;
    QTreeWidget *tree_;
    QLabel *note_;
    QPushButton *logs_;
    QPushButton *copy_;
    QTimer tick_;
    Background work_; // never started; Monitor does the polling
};

} // namespace howdah::ui
