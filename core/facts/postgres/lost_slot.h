#pragma once

#include "core/base/sql_text.h"

namespace howdah {

/// Drops and recreates a physical replication slot if it is invalidated and unused. PostgreSQL 18 refuses to stream from such a slot, and
/// Patroni recreates it only from version 4.1.4.
[[nodiscard]] inline QString recreateLostSlotSql(const QString &slot)
{
    return QStringLiteral("SELECT pg_drop_replication_slot(slot_name), pg_create_physical_replication_slot(slot_name, "
                          "true) FROM pg_replication_slots WHERE slot_name = %1 AND slot_type = 'physical' AND "
                          "wal_status = 'lost' AND NOT active;\n")
        .arg(sqlLiteral(slot));
}

} // namespace howdah
