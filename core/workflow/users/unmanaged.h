#pragma once

#include "core/secrets/secret_store.h"
#include "core/workflow/users/access_report.h"

namespace howdah {

/// A database or login of the cluster that the project does not have, for example after a migration.
struct Unmanaged {
    QString name;
    QString owner{}; ///< of a database; "" = it is a login
};

/// The databases come first. Superusers, replication roles and Howdah's own roles are left out.
[[nodiscard]] std::vector<Unmanaged> unmanagedIn(const Project &project, const AccessReport &report);
/// The roles that are neither in the project nor Howdah's or Patroni's own, including those that cannot be added.
[[nodiscard]] QStringList rolesOutside(const Project &project, const AccessReport &report);
[[nodiscard]] QString unmanagedText(const Unmanaged &item);

void addToProject(Project &project, const Unmanaged &item);
/// An owner that is new to the project keeps its password, which the secrets do not have. `project` is that from before.
void keepOwnerPassword(const Project &project, const Unmanaged &item, Secrets &secrets);

} // namespace howdah
