#pragma once

#include "core/plan/restore/restore_report.h"
#include "core/workflow/differences.h"
#include "core/workflow/restore/table/extract_order.h"
#include "core/workflow/snippet.h"

#include <QJsonObject>
#include <QStringList>

#include <optional>

namespace howdah {

/// What the program howdah.extract.main has recovered.
struct ExtractReport {
    qint64 tables = 0; ///< partitions are not counted
    qint64 rows = 0;
    qint64 bytes = 0;                      ///< of a dump
    QByteArray sha256{};                   ///< of a dump, in hexadecimal
    QStringList notes{};                   ///< how the result differs from the original; whole sentences
    std::optional<TableDrop> drop{};       ///< the recovery target, if it was searched for
    std::vector<Difference> differences{}; ///< from the restored data; the notes have them too
    std::vector<Snippet> statements{};     ///< that complete the recovery; the notes have them too
};

/// Absent if the output has no report.
[[nodiscard]] std::optional<ExtractReport> parseExtractReport(const QByteArray &output);

/// `drops`: as in RestoreReport.
void addDrops(ExtractReport &report, const std::vector<TableDrop> &drops);

[[nodiscard]] QJsonObject toJson(const ExtractOrder &order, const ExtractReport &report);

} // namespace howdah
