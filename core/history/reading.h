#pragma once

#include "core/cluster/status/cluster_status.h"

#include <array>

namespace howdah {

/// Their order is that of the files on this computer.
enum class Figure {
    Transactions, ///< a second
    Sessions,     ///< of clients, the most
    Wal,          ///< bytes written a second, by a leader
    Lag,          ///< bytes that a replica has not replayed, the most
    Disk,         ///< per cent of the fullest filesystem with its data, the most
    Checkpoints,  ///< how many a leader completed
    Cpu,          ///< percent of the host's CPU time, on average
    Memory,       ///< percent of the host's memory, the most
    DiskBusy      ///< percent of the time in which the host's busiest disk had requests, on average
};
inline constexpr std::array allFigures{Figure::Transactions, Figure::Sessions, Figure::Wal,
                                       Figure::Lag,          Figure::Disk,     Figure::Checkpoints,
                                       Figure::Cpu,          Figure::Memory,   Figure::DiskBusy};

/// What one member did in a stretch of time. A figure that nobody saw is absent, and never zero.
struct Reading {
    qint64 until = 0;   ///< seconds since the epoch
    qint64 seconds = 1; ///< that were watched
    std::array<std::optional<double>, allFigures.size()> values{};

    [[nodiscard]] std::optional<double> &operator[](Figure figure) { return values[static_cast<std::size_t>(figure)]; }
    [[nodiscard]] std::optional<double> operator[](Figure figure) const
    {
        return values[static_cast<std::size_t>(figure)];
    }
    bool operator==(const Reading &) const = default;
};

/// Seconds between two looks beyond which nobody was watching. A cluster without a leader is asked only every 45.
inline constexpr qint64 longestBlink = 60;

/// Makes readings of the looks at one member. Pure.
class Meter {
public:
    /// What it did since the look before; nothing for the same look once more. `when`: seconds since the epoch.
    [[nodiscard]] std::optional<Reading> read(const Project &project, const MemberStatus &member,
                                              const HostFacts &facts, qint64 when);

private:
    qint64 when_ = 0;
    qint64 started_ = 0; ///< the server
    std::optional<WorkCounters> work_;
    std::optional<HostLoad> load_;
};

/// One reading for both: rates are averaged, counts added, and of the others the peak stays.
[[nodiscard]] Reading merged(const Reading &earlier, const Reading &later);
/// One reading for every `step` seconds in which there are any; oldest first, as they are given.
[[nodiscard]] std::vector<Reading> thinned(const std::vector<Reading> &readings, qint64 step);

struct FigurePoint {
    qint64 when = 0; ///< seconds since the epoch
    double value = 0;
    bool operator==(const FigurePoint &) const = default;
};
using Stretch = std::vector<FigurePoint>;
/// The line of a figure through readings that are `step` seconds apart, broken wherever it was not seen.
[[nodiscard]] std::vector<Stretch> stretchesOf(const std::vector<Reading> &readings, Figure figure, qint64 step);

} // namespace howdah
