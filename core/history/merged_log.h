#pragma once

#include <QString>

#include <optional>
#include <vector>

namespace howdah {

struct HostLine {
    qint64 when = 0; ///< by its host's clock, milliseconds since the epoch
    int host = 0;    ///< its place in the project
    QString text;
    bool isCut = false; ///< the host has earlier ones, which were not read
    bool operator==(const HostLine &) const = default;
};

/// The lines of several hosts in the order of their times; the oldest give way where there are too many. Pure.
class MergedLog {
public:
    explicit MergedLog(std::size_t most = 50'000) : most_(most) {}

    /// Returns how many of the first lines stay in their places. Lines that are late by a moment go to the end all the same: whoever reads
    /// along would lose the place again and again.
    std::size_t add(std::vector<HostLine> lines);
    [[nodiscard]] const std::vector<HostLine> &lines() const { return lines_; }
    /// Before this time lines of some host are missing; absent = none are.
    [[nodiscard]] std::optional<qint64> wholeSince() const { return wholeSince_; }

private:
    std::size_t most_;
    std::vector<HostLine> lines_;
    std::optional<qint64> wholeSince_;
};

} // namespace howdah
