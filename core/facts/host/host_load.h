#pragma once

#include <QMap>
#include <QString>

#include <optional>

namespace howdah {

/// The kernel's counters. Two of these show how busy a host was between them.
struct HostLoad {
    qint64 at = 0;                      ///< by the host's clock, milliseconds since the epoch
    double ticks = 0;                   ///< of all CPUs
    double idleTicks = 0;               ///< idle, or waiting for I/O
    std::optional<double> memoryUsed{}; ///< percent that is not available without swapping
    QMap<QString, double> diskBusyMs{}; ///< by device: the time with requests in progress
};

/// Parses lines of /proc/stat, /proc/meminfo and /proc/diskstats. Absent without the line of all CPUs.
[[nodiscard]] std::optional<HostLoad> parseHostLoad(const QByteArray &body, qint64 at);

} // namespace howdah
