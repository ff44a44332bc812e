#pragma once

#include "core/record/cluster_record.h"

namespace howdah {

/// A value of ProjectSettings on one line without control characters: with its unit, or a word for its absence.
[[nodiscard]] QString settingValueText(const QString &key, const QString &value);
/// One difference, in words.
struct ChangeRow {
    QString subject; ///< "Database shop, extensions", or the key of a setting
    QString before;
    QString after;
};
/// For a host, database, user or other item of a list, a row for each of its fields that differs.
[[nodiscard]] std::vector<ChangeRow> changeRows(const RecordedChange &change);
/// A line for each row: "postgres.parameters.work_mem: not set → 64MB".
[[nodiscard]] QStringList changeLines(const std::vector<RecordedChange> &changes);
/// The names of the secrets that had another value before the revision.
[[nodiscard]] QStringList replacedSecrets(const Revision &revision);
/// What a revision changed besides settings, or that it is the first one. Can be empty.
[[nodiscard]] QString revisionRemark(const Revision &revision);

} // namespace howdah
