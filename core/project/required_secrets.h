#pragma once

#include "core/project/project.h"

#include <vector>

namespace howdah {

/// Names under which a project's secrets are kept. The same in every store.
namespace secret_name {
inline constexpr auto superuser = "postgres/superuser";
inline constexpr auto replication = "postgres/replication";
inline constexpr auto rewind = "postgres/rewind";
inline constexpr auto restApi = "patroni/rest"; ///< for the REST calls that change something
inline constexpr auto s3Key = "backup/s3-key";
inline constexpr auto s3KeySecret = "backup/s3-key-secret";
inline constexpr auto azureKey = "backup/azure-key";
inline constexpr auto sftpKey = "backup/sftp-key";
inline constexpr auto hostIdentity = "backup/host-identity"; ///< see secretsToClone()
inline constexpr auto repositoryCipher = "backup/cipher-pass";
inline constexpr auto packages = "packages/repository-password";
inline constexpr auto haproxyStats = "haproxy/stats-password";
inline constexpr auto pooler = "pooler/password"; ///< of the role with which PgBouncer looks up passwords
inline constexpr auto ldapBind = "ldap/bind-password";
/// "user/<login>"
[[nodiscard]] QString user(const QString &login);
/// Of a database owner or a user: no host has it, and its holder may change it.
[[nodiscard]] bool isClientPassword(const QString &name);
/// Owner passwords of databases: "database-owner/<role>".
[[nodiscard]] QString databaseOwner(const QString &role);
/// What a secret was before it was changed, kept until the new one is in force on every host.
[[nodiscard]] QString replaced(const QString &name);
/// A value that `pull` replaced. Howdah never uses it again.
[[nodiscard]] QString superseded(const QString &name);
} // namespace secret_name

struct RequiredSecret {
    QString name;
    QString label;          ///< for people: "password of the PostgreSQL superuser"
    bool generated = false; ///< true: made by Howdah when absent; false: only the DBA knows it
};

/// Roles that own databases and have a password of their own, each once: the superuser is none of them.
[[nodiscard]] QStringList databaseOwners(const Project &project);

/// What this project needs before it can be planned. Pure.
[[nodiscard]] std::vector<RequiredSecret> requiredSecrets(const Project &project);

/// A name that no secret of the project has, and which one was probably meant.
struct StraySecret {
    QString name;
    QString meant;       ///< one that is missing; "" = none is alike
    bool isSlip = false; ///< they differ in capitals, dashes and underscores alone
};

/// Of the names that a store has. Pure.
[[nodiscard]] std::vector<StraySecret> straySecrets(const Project &project, const QStringList &stored);

} // namespace howdah
