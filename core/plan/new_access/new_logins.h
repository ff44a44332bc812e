#pragma once

#include "core/facts/postgres/role_rights.h"

#include <vector>

namespace howdah {

/// Everything that decides whether a client can log in. Addresses are in CIDR notation.
struct LoginPolicy {
    QStringList rules{}; ///< of pg_hba.conf
    RoleRights rights{};
    bool hasTls = true;
    QStringList clientNetworks{}; ///< which the load balancers admit
    QStringList balancers{};      ///< PostgreSQL sees their clients at these addresses
    QStringList members{};        ///< including those that are load balancers
    QStringList peers{};          ///< the members of the other site
};

struct NewSource {
    enum class Way { Any, WithoutTls, WithoutPassword };
    QString address; ///< a network, or a name in a rule; "" = the local socket
    Way way = Way::Any;
    bool isCertain = true;   ///< false: it depends on a host name, a pattern or a file that only the server can resolve
    bool isInternal = false; ///< a member or its loopback address, with a password
    bool operator==(const NewSource &) const = default;
};

/// Each of these logins is newly accepted for each of these databases from each of these sources.
struct NewLogins {
    QStringList logins;
    QStringList databases; ///< "" is physical replication
    std::vector<NewSource> sources;
    bool isPrivileged = false; ///< they can act as a superuser or replicate, and were rejected from one of the sources
};

/// Internal sources are never privileged. Not listed: peer authentication, which needs an account of that name on the member. Pure.
[[nodiscard]] std::vector<NewLogins> newLogins(const LoginPolicy &before, const LoginPolicy &after);

/// Whether it is a superuser, a member of one, a replication role, or Patroni's rewind role.
[[nodiscard]] bool isPrivilegedRole(const RoleRights &rights, const QString &role);

} // namespace howdah
