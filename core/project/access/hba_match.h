#pragma once

#include "core/project/hba_line.h"
#include "core/project/network_address.h"

namespace howdah {

/// Ordered, so that the match of a rule is the least match of its columns. Perhaps: only the server can tell.
enum class HbaMatch { No, Perhaps, Yes };

struct HbaConnection {
    QString user;
    QString database;
    QHostAddress address;
    bool isTls = true;
    std::optional<QStringList> groups{}; ///< the roles that the user is a member of; absent = unknown
};

[[nodiscard]] HbaMatch matchUser(const QString &column, const QString &user, const std::optional<QStringList> &groups);
[[nodiscard]] HbaMatch matchDatabase(const QString &column, const HbaConnection &connection);
[[nodiscard]] HbaMatch matchRule(const HbaLine &rule, const HbaConnection &connection);

} // namespace howdah
