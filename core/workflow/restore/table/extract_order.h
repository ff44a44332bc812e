#pragma once

#include "core/base/result.h"

#include <QString>

namespace howdah {

/// Which table or database to recover, and where to. The names are as PostgreSQL stores them: without quotes.
struct ExtractOrder {
    QString database{};
    QString schema{};
    QString table{}; ///< "" = the whole database
    QString newSchema{};
    QString newName{}; ///< of the table or database in the running cluster; "" = dump to `file`
    QString file{};    ///< on this computer

    [[nodiscard]] bool isDump() const { return newName.isEmpty(); }
    /// "table public.orders of database app", or "database app".
    [[nodiscard]] QString subject() const;
    /// "public.orders_old", "app_old", or the file.
    [[nodiscard]] QString destination() const;
};

/// Reads what a user has typed. Table names follow SQL: SCHEMA.NAME, in lower case unless quoted. The schema defaults to public, and for the
/// new name to the table's. Database names are taken literally, as by psql -d. Error: Usage.
[[nodiscard]] Result<ExtractOrder> readExtractOrder(const QString &database, const QString &table,
                                                    const QString &newName, const QString &file);

} // namespace howdah
