#pragma once

#include "core/cluster/tables/table_health.h"

namespace howdah {

enum class TableView { Largest, Growing, DeadRows, Oldest, Indexes };

/// One list of the table health, for the terminal and the desktop app.
struct TableListing {
    struct Row {
        QStringList cells;
        bool needsAttention = false;
    };
    QStringList headers;
    QList<int> numberColumns;
    std::vector<Row> rows;
    QString empty; ///< shown if there are no rows
    QString note;  ///< what the figures are based on
};

/// The first `limit` rows.
[[nodiscard]] TableListing tableListing(const TableHealth &health, TableView view, std::size_t limit);

} // namespace howdah
