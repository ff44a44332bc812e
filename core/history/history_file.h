#pragma once

#include "core/base/result.h"
#include "core/history/reading.h"

namespace howdah {

/// The readings of one member on this computer: every 15 seconds of the last six hours, every 2 minutes of two days, every half hour of a
/// month, and every six hours of a year. New ones take the places of the oldest, so nothing has to be tidied; what is damaged is a gap.
class HistoryFile {
public:
    static constexpr qint64 mostBytes = 192 * 1024;

    explicit HistoryFile(QString path) : path_(std::move(path)) {}
    [[nodiscard]] static HistoryFile of(const QString &projectId, const QString &member);

    [[nodiscard]] const QString &path() const { return path_; }
    [[nodiscard]] QString hostPath() const
    {
        return path_ + QStringLiteral("-host");
    } ///< of the figures of the member's host
    /// Oldest first. A time that another window has kept already counts once. Error: Io.
    [[nodiscard]] Result<> add(const std::vector<Reading> &readings) const;
    /// Those since then, oldest first, one for every `step` seconds: a multiple of what is kept so far back. No file has none. Error: Io.
    [[nodiscard]] Result<std::vector<Reading>> read(qint64 since, qint64 step) const;

private:
    QString path_;
};

} // namespace howdah
