#pragma once

#include "core/project/project.h"
#include "core/project/required_secrets.h"

namespace howdah {

/// A repository together with the names that it has in the project file, in the secret store and on the hosts.
/// To read and write its keys, call locationFields() in project_fields.cpp.
struct Repository : RepositorySettings {
    int number = 1;                                   ///< the N of pgBackRest's repoN-* options
    QString keyPrefix = QStringLiteral("backup");     ///< "backup", "backup.second"
    QString secretPrefix = QStringLiteral("backup/"); ///< "backup/", "backup2/"
    /// Its files on a host are this, followed by "-ca.pem", "-sftp-key" or "-known-hosts".
    QString filePrefix = QStringLiteral("/etc/pgbackrest");
    QString stanza{};
    bool isOfOtherCluster = false; ///< a backup host does not admit this cluster's certificates

    /// "backup.second.s3.bucket" for "s3.bucket".
    [[nodiscard]] QString key(const char *name) const { return keyPrefix + QLatin1Char('.') + QLatin1String(name); }
    /// The names of its systemd units begin with this: "pgbackrest_prod", "pgbackrest_prod_repo2".
    [[nodiscard]] QString unitPrefix(const QString &cluster) const
    {
        return QStringLiteral("pgbackrest_") + cluster + (number == 1 ? QString() : QStringLiteral("_repo2"));
    }
    /// `backupType`: "full", "diff", "incr", or "" for the template unit.
    [[nodiscard]] QString service(const QString &cluster, const QString &backupType = {}) const
    {
        return QStringLiteral("%1@%2.service").arg(unitPrefix(cluster), backupType);
    }
    [[nodiscard]] QString timer(const QString &cluster, const QString &backupType) const
    {
        return QStringLiteral("%1_%2.timer").arg(unitPrefix(cluster), backupType);
    }
    /// Each backup type with its schedule, which is empty if the project has none.
    [[nodiscard]] std::vector<std::pair<QString, QString>> schedules() const
    {
        return {{QStringLiteral("full"), fullSchedule},
                {QStringLiteral("diff"), differentialSchedule},
                {QStringLiteral("incr"), incrementalSchedule}};
    }
    /// "backup2/s3-key" for secret_name::s3Key.
    [[nodiscard]] QString secret(const char *nameInFirst) const
    {
        return secretPrefix + QString::fromLatin1(nameInFirst).section(QLatin1Char('/'), 1);
    }
};

/// Repository 1 or 2. Its type is None if the project does not have it.
[[nodiscard]] Repository repositoryOf(const Project &project, int number);

/// None, the first, or both.
[[nodiscard]] inline std::vector<Repository> repositoriesOf(const Project &project)
{
    if (project.backup.type == RepositoryType::None)
        return {};
    if (project.backup.second.type == RepositoryType::None)
        return {repositoryOf(project, 1)};
    return {repositoryOf(project, 1), repositoryOf(project, 2)};
}

/// Also those of a repository or a schedule that the project no longer has.
[[nodiscard]] QStringList backupTimers(const Project &project);

/// For people: "S3 bucket backups at s3.example.com", "/pgbackrest".
[[nodiscard]] QString locationText(const RepositorySettings &repository);

/// Do both name the same directory of the same store?
[[nodiscard]] bool isSameLocation(const RepositorySettings &a, const RepositorySettings &b);

/// The same for all settings that name the same location.
[[nodiscard]] QString locationId(const RepositorySettings &repository);

/// Without the settings that the type does not use, the retention and the schedules.
[[nodiscard]] RepositorySettings onlyLocation(const RepositorySettings &repository);

/// The local CA file of an S3 or Azure repository; "" = none.
[[nodiscard]] QString caFileOf(const RepositorySettings &repository);

[[nodiscard]] inline bool usesHttps(const RepositorySettings &repository)
{
    return repository.type == RepositoryType::S3 || repository.type == RepositoryType::Azure;
}

struct StoreAddress {
    QString protocol; ///< "S3", "Azure", "SFTP"; "" = it has no server outside the project
    QString host;
    int port = 0;
};
[[nodiscard]] StoreAddress storeAddress(const RepositorySettings &repository);

/// Each "TYPE BASE64" in SftpSettings::hostKey, which may be the whole output of ssh-keyscan.
[[nodiscard]] QStringList hostKeysOf(const SftpSettings &sftp);

/// A message about the first repository, with its project keys and secret names replaced by those of this one.
[[nodiscard]] QString withNamesOf(const Repository &repository, QString text);

[[nodiscard]] bool isRepositoryPassphrase(const QString &secretName);

/// `hasBackups`: the repository exists already, so its passphrase cannot be generated.
[[nodiscard]] std::vector<RequiredSecret> repositorySecrets(const Repository &repository, bool hasBackups);

} // namespace howdah
