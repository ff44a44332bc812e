#pragma once

#include "core/history/history_file.h"
#include "ui/document/background.h"
#include "ui/document/cluster_monitor.h"

namespace howdah::ui {

/// Keeps the figures of every member on this computer while the monitor watches. It asks no host.
class HistoryKeeper final : public QObject {
    Q_OBJECT

public:
    explicit HistoryKeeper(const ClusterMonitor &monitor, QObject *parent = nullptr);

    /// Why the newest ones were not kept; "" = they were.
    [[nodiscard]] const QString &trouble() const { return trouble_; }

Q_SIGNALS:
    void kept();

private:
    void take();
    void write();

    const ClusterMonitor &monitor_;
    QMap<QString, Meter> meters_;                 ///< by project and member
    QMap<QString, std::vector<Reading>> waiting_; ///< by file
    QString trouble_;
    QTimer gather_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
