#include "core/project/backup_host.h"

#include "core/project/system_account.h"
#include "core/project/tls_names.h"

#include <algorithm>

namespace howdah {

std::vector<Repository> repositoriesOn(const Project &project, const Host &host)
{
    if (!host.has(Role::Backup) || project.isForeign())
        return {};
    std::vector<Repository> own = repositoriesOf(project);
    std::erase_if(
        own, [&](const Repository &one) { return one.type != RepositoryType::Host || one.host.name != host.name; });
    return own;
}

bool isBackupHost(const Project &project, const Host &host)
{
    return !repositoriesOn(project, host).empty();
}

bool hasBackupHost(const Project &project)
{
    return project.backup.type == RepositoryType::Host || project.backup.second.type == RepositoryType::Host;
}

QString backupAccount(const Project &project)
{
    return systemAccount(backupAccountPrefix + project.cluster);
}

QStringList backupTlsFiles(const QString &cluster)
{
    return {tlsCertificateFile(cluster, backupTlsService), tlsKeyFile(cluster, backupTlsService)};
}

QString backupServerConfigFile(const QString &cluster)
{
    return QStringLiteral("/etc/pgbackrest-server_%1.conf").arg(cluster);
}

QString cloneCommonName(const Project &project)
{
    return QStringLiteral("clone@") + project.id.left(58);
}

QStringList formattedMountPoints(const Project &project, const Host &host)
{
    if (host.has(Role::Postgres))
        return project.disks.mode == DiskMode::FormatAndMount ? project.disks.mountPoints : QStringList();
    return host.has(Role::Backup) ? host.devices.keys() : QStringList();
}

} // namespace howdah
