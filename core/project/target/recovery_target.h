#pragma once

#include "core/base/result.h"
#include "core/project/project.h"

#include <QDateTime>

namespace howdah {

// Unless it is exclusive, a target is included in the restore: the transaction with that commit time or ID, the record at that LSN.

[[nodiscard]] RecoveryTarget timeTarget(const QDateTime &time);
/// UTC; invalid for the other kinds.
[[nodiscard]] QDateTime targetTime(const RecoveryTarget &target);

/// Validates what a user typed. `now` is passed to readMoment(); if it is invalid, a time needs its date and its time zone.
[[nodiscard]] Result<RecoveryTarget> parseRecoveryTarget(TargetKind kind, const QString &text,
                                                         const QDateTime &now = {});

/// A phrase that can follow "restore to": "LSN 0/3000060", "the end of backup 20261122-020000F".
[[nodiscard]] QString describe(const RecoveryTarget &target);

/// As in JSON: "latest", "time", "lsn", "xid", "name" or "backup".
[[nodiscard]] QString name(TargetKind kind);

/// A part of a file name that differs for each target: letters, digits, '.', '_' and '-'.
[[nodiscard]] QString fileNamePart(const RecoveryTarget &target);

} // namespace howdah
