#pragma once

#include <QJsonObject>
#include <QStringList>

#include <optional>

namespace howdah {

/// What a restore has reached, as the program howdah.restore.main reports it.
struct RestoreReport {
    QString backup;
    int timeline = 0;          ///< along which WAL was replayed
    QString lastCommit;        ///< ISO 8601, UTC; empty: none after the backup
    QStringList damaged;       ///< newer backups that could not be used
    QStringList unusable;      ///< databases that do not open, and were known not to
    QStringList subscriptions; ///< that will miss changes
    QString targetLsn{};       ///< where an LSN, a transaction or a restore point was found
    int repository = 1;        ///< the only one that was read
    QString archiveEnd{};      ///< its last WAL segment along the timeline

    [[nodiscard]] QStringList sentences() const;
};

/// Absent for any other line of output.
[[nodiscard]] std::optional<RestoreReport> parseRestoreReport(const QString &line);

[[nodiscard]] QJsonObject toJson(const RestoreReport &report);

} // namespace howdah
