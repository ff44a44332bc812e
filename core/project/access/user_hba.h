#pragma once

#include "core/project/network_address.h"
#include "core/project/project.h"

// The rules of users that have networks or use LDAP. They come before all other rules for clients and end with a reject rule, so no other
// rule can admit these users.

namespace howdah {

/// For pg_hba.conf. `balancers`: the addresses from which the load balancers connect, in CIDR notation. `alsoClosed`: their other addresses.
[[nodiscard]] QStringList userRules(const Project &project, const QStringList &balancers,
                                    const QStringList &alsoClosed);
[[nodiscard]] bool isUserRule(const QString &rule);

/// A rule of postgres.hba that applies to only one of a user's logins is followed by one for the other.
[[nodiscard]] QStringList withOtherLogins(const Project &project, const QString &rule);
/// postgres.hba, with those rules.
[[nodiscard]] QStringList projectRules(const Project &project);

/// For PgBouncer's HBA file.
[[nodiscard]] QStringList poolerUserRules(const Project &project);

[[nodiscard]] bool hasOwnRules(const DatabaseUser &user);
/// Whether this address or network of a user lies within one of postgres.client_networks.
[[nodiscard]] bool isWithinClientNetworks(const Project &project, const IpNetwork &network);

} // namespace howdah
