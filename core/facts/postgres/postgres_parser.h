#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"

namespace howdah {

/// The output of query_databases.sh.
[[nodiscard]] Observed<PostgresFacts> parsePostgres(const QByteArray &body);

/// Of each data directory three entries: path, PG_VERSION, and the output of pg_controldata or nothing.
[[nodiscard]] Result<QMap<QString, ControlData>> parseControlData(const QByteArray &body);

/// The result of role_rights.sql.
[[nodiscard]] RoleRights parseRoleRights(const QJsonObject &json);

} // namespace howdah
