#pragma once

#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// How long one member needs to restore the newest backup of a repository and to replay the WAL archived since, at the rates of the last
/// restore test that has passed.
struct RestoreEstimate {
    int repository = 1;
    BackupStatus backup;
    RestoreTestRun test;
    qint64 walBytes = 0;
    qint64 withoutWal = 0;     ///< seconds: the files, and the server's start and last checkpoint
    qint64 seconds = 0;        ///< in all
    bool lacksWalRate = false; ///< no test has replayed enough WAL, so `seconds` is a lower bound
};

/// Absent without a backup, or without a test that has measured the rates. Pure.
[[nodiscard]] std::optional<RestoreEstimate> restoreEstimate(const ClusterStatus &status, int repository);
/// Of the repository that is faster.
[[nodiscard]] std::optional<RestoreEstimate> fastestRestoreEstimate(const ClusterStatus &status);

/// "about 2 h 10 min", "at least 40 s"
[[nodiscard]] QString restoreTimeText(const RestoreEstimate &estimate);
/// One sentence with the time, and one with its basis.
[[nodiscard]] QString restoreEstimateText(const std::optional<RestoreEstimate> &estimate);
/// For each repository that has an estimate.
[[nodiscard]] QJsonArray restoreEstimatesJson(const ClusterStatus &status);

/// Bytes per second since the start of the newest backup that is at least an hour old, or else of the oldest. Absent if there is none.
[[nodiscard]] std::optional<double> walRate(const ClusterStatus &status, const QDateTime &now);

/// How long the cluster takes to write this much WAL, at that rate.
[[nodiscard]] std::optional<qint64> secondsToWrite(const ClusterStatus &status, qint64 bytes, const QDateTime &now);

/// The OnCalendar text of the least frequent incremental backups that keep a restore within the objective. "" = none does.
[[nodiscard]] QString scheduleForObjective(const RestoreEstimate &estimate, double walPerSecond, qint64 objective);

} // namespace howdah
