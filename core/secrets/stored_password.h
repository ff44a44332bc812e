#pragma once

#include "core/base/secret.h"

#include <QString>

namespace howdah {

/// Does this password open the role? `stored` is what PostgreSQL keeps of the role's password, as core/facts/live/services.sh hands it on: nobody
/// could log in with it. "SCRAM-SHA-256$<iterations>:<salt>$<StoredKey>", or of an older md5 hash the SHA-256 of that.
[[nodiscard]] bool opensRole(const Secret &password, const QString &role, const Secret &stored);

[[nodiscard]] bool isAscii(const Secret &password);

/// What PostgreSQL would make of a password with this salt: for ALTER ROLE, so that the password itself never gets to the server. The same for the
/// same arguments. A password that is more than ASCII stays what it is: the server knows best what clients make of it.
[[nodiscard]] Secret passwordToStore(const Secret &password, const QByteArray &salt);

/// Was this stored with that salt?
[[nodiscard]] bool hasSalt(const Secret &stored, const QByteArray &salt);

} // namespace howdah
