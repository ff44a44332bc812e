#pragma once

#include "core/base/result.h"

#include <QDateTime>

namespace howdah {

/// Where WAL replay stops. The target itself is included: the transaction with that commit time or ID, the record at that LSN.
struct RecoveryTarget {
    enum class Kind {
        Latest, ///< the end of the WAL archive
        Time,
        Lsn,
        Xid,
        Name,  ///< of pg_create_restore_point()
        Backup ///< the point at which that backup becomes consistent
    };

    Kind kind = Kind::Latest;
    QDateTime time{}; ///< of Kind::Time, UTC
    QString value{}; ///< the LSN, the transaction ID, the name or the backup label, as parseRecoveryTarget() returns it

    [[nodiscard]] static RecoveryTarget at(const QDateTime &time) { return {Kind::Time, time.toUTC()}; }
    bool operator==(const RecoveryTarget &) const = default;
};

/// Validates what a user typed. `now` is passed to readMoment(); if it is invalid, a time needs its date and its time zone.
[[nodiscard]] Result<RecoveryTarget> parseRecoveryTarget(RecoveryTarget::Kind kind, const QString &text,
                                                         const QDateTime &now = {});

/// A phrase that can follow "restore to": "LSN 0/3000060", "the end of backup 20261122-020000F".
[[nodiscard]] QString describe(const RecoveryTarget &target);

/// As in JSON: "latest", "time", "lsn", "xid", "name" or "backup".
[[nodiscard]] QString name(RecoveryTarget::Kind kind);

/// A part of a file name that differs for each target: letters, digits, '.', '_' and '-'.
[[nodiscard]] QString fileNamePart(const RecoveryTarget &target);

} // namespace howdah
