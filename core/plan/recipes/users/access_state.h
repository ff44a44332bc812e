#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

/// What Howdah sets on one role or database. core/programs/howdah/access applies the items, and records them in the cluster.
///
/// A role has `login` (on, off), `limit`, `member:ROLE`, `set:PARAMETER` and `role:DATABASE`, the role that its sessions in that database
/// assume. `access:DATABASE`, `networks`, `ldap`, `adopt`, `owner` and `second-login` only describe the user.
/// A database has `private`, `read-only` and `read-write`, each with the owner's name, `group:LEVEL` and `owner`.
using AccessItems = QMap<QString, QString>;

struct AccessState {
    QMap<QString, AccessItems> roles{};
    QMap<QString, AccessItems> databases{};
    bool operator==(const AccessState &) const = default;
};

[[nodiscard]] AccessState wantedAccess(const Project &project);
/// What the cluster has recorded, without roles and databases that were dropped since. Error: Blocked, if the record cannot be read.
[[nodiscard]] Result<AccessState> appliedAccess(const PostgresFacts &server);

/// The items of a role once `wanted` is applied: a login that Howdah has managed stays in the record, disabled unless it is an owner's.
[[nodiscard]] AccessItems roleAfter(const AccessState &applied, const AccessState &wanted, const QString &role);
[[nodiscard]] bool isApplied(const AccessState &applied, const AccessState &wanted);

[[nodiscard]] QByteArray accessJson(const AccessState &state, bool isIndented);

} // namespace howdah
