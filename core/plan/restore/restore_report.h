#pragma once

#include <QJsonObject>
#include <QStringList>

#include <optional>
#include <vector>

namespace howdah {

/// A transaction that dropped or truncated a table.
struct TableDrop {
    QString command; ///< "DROP" or "TRUNCATE"
    QString time;    ///< of its commit; ISO 8601, UTC
    QString xid;
};

/// The pages of one file in which pgBackRest found checksum errors.
struct BadPages {
    QString file;     ///< relative to the data directory
    QString pages;    ///< "0, 2-4"; empty if they are not known
    QString relation; ///< "shop: public.orders"; empty if it is not known
};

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
    /// Of TargetKind::BeforeDrop, newest first. The first is the target; the others are since the same backup.
    std::vector<TableDrop> drops{};
    std::vector<BadPages> badPages{}; ///< of the backup

    [[nodiscard]] QStringList sentences() const;
};

/// Absent for any other line of output.
[[nodiscard]] std::optional<RestoreReport> parseRestoreReport(const QString &line);

/// The last one in the output.
[[nodiscard]] std::optional<RestoreReport> restoreReportIn(const QByteArray &output);

[[nodiscard]] QJsonObject toJson(const RestoreReport &report);

} // namespace howdah
