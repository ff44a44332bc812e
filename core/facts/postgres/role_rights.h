#pragma once

#include <QMap>
#include <QStringList>

namespace howdah {

/// What decides, besides pg_hba.conf, whether a role can log in to a database.
struct RoleRights {
    QStringList logins{}; ///< empty = not read
    QStringList superusers{};
    QStringList replicators{};            ///< roles with the REPLICATION attribute
    QMap<QString, QStringList> groups{};  ///< role → the roles that it is a direct member of
    QMap<QString, QStringList> connect{}; ///< database → the roles with CONNECT; "public" is every role
    bool operator==(const RoleRights &) const = default;
};

} // namespace howdah
