#include "core/project/availability/pooler.h"

#include "core/project/cluster_paths.h"
#include "core/project/system_account.h"
#include "core/project/tls_names.h"

namespace howdah {

namespace {

PoolerInstance namedPooler(const Project &project, const QString &name, int port, int haproxyPort)
{
    const QString service = QStringLiteral("pgbouncer_%1@%2").arg(project.cluster, name);
    return {.name = name,
            .unit = service + QStringLiteral(".service"),
            .config = QStringLiteral("%1/%2.ini").arg(poolerConfigDirectory(project), name),
            .socketDirectory = QStringLiteral("/run/") + service,
            .port = port,
            .haproxyPort = haproxyPort};
}

} // namespace

bool hasPooler(const Project &project)
{
    return project.pooler.enabled && !project.withRole(Role::Haproxy).empty();
}

bool runsPooler(const Project &project, const Host &host)
{
    return project.pooler.enabled && host.has(Role::Haproxy);
}

PoolerInstance primaryPooler(const Project &project)
{
    return namedPooler(project, QStringLiteral("primary"), project.pooler.primaryPort, project.haproxy.primaryPort);
}

PoolerInstance replicaPooler(const Project &project)
{
    return namedPooler(project, QStringLiteral("replica"), project.pooler.replicaPort, project.haproxy.replicaPort);
}

std::vector<PoolerInstance> poolerInstances(const Project &project)
{
    return {primaryPooler(project), replicaPooler(project)};
}

QString poolerConfigDirectory(const Project &project)
{
    return QStringLiteral("/etc/pgbouncer_") + project.cluster;
}

QString poolerHbaPath(const Project &project)
{
    return poolerConfigDirectory(project) + QStringLiteral("/hba.conf");
}

/// Other steps write the shared CA file without marking the pooler for a reload, so it has a copy of its own.
QString poolerAuthorityPath(const Project &project)
{
    return tlsDirectory(project.cluster) + QStringLiteral("/pgbouncer.ca");
}

QString poolerUnitPath(const Project &project)
{
    return ClusterPaths::unitFile(QStringLiteral("pgbouncer_%1@.service").arg(project.cluster));
}

QString poolerClientCertificatePath(const Project &project)
{
    return tlsCertificateFile(project.cluster, QStringLiteral("pgbouncer-client"));
}

QString poolerAccount(const Project &project)
{
    return systemAccount(QStringLiteral("pooler-") + project.cluster);
}

// Below the TLS directory, no copy of a replaced file is kept.
QString poolerUsersPath(const Project &project)
{
    return tlsDirectory(project.cluster) + QStringLiteral("/pgbouncer.users");
}

QStringList poolerPaths(const Project &project)
{
    return {tlsKeyFile(project.cluster, poolerTlsService),
            tlsCertificateFile(project.cluster, poolerTlsService),
            tlsKeyFile(project.cluster, companyPoolerService),
            tlsCertificateFile(project.cluster, companyPoolerService),
            poolerClientCertificatePath(project),
            poolerAuthorityPath(project),
            poolerUsersPath(project),
            poolerHbaPath(project),
            primaryPooler(project).config,
            replicaPooler(project).config,
            poolerUnitPath(project)};
}

QStringList poolerUnits(const Project &project)
{
    return {primaryPooler(project).unit, replicaPooler(project).unit};
}

} // namespace howdah
