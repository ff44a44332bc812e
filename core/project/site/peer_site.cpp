#include "core/project/site/peer_site.h"

#include "core/project/availability/virtual_ip.h"
#include "core/project/network_address.h"
#include "core/project/tls_names.h"

#include <algorithm>

namespace howdah {

namespace {

/// A standby stops replaying WAL if its value is lower, or lacks a library.
const QStringList &sharedSiteParameters()
{
    static const QStringList names{
        QStringLiteral("max_connections"),           QStringLiteral("max_locks_per_transaction"),
        QStringLiteral("max_prepared_transactions"), QStringLiteral("max_wal_senders"),
        QStringLiteral("max_worker_processes"),      QStringLiteral("shared_preload_libraries"),
        QStringLiteral("track_commit_timestamp"),    QStringLiteral("wal_level")};
    return names;
}

/// The content of a CA file travels as a secret.
RepositorySettings locationForPeer(const RepositorySettings &repository)
{
    if (repository.type == RepositoryType::None)
        return {};
    RepositorySettings location = onlyLocation(repository);
    location.host = {};
    location.s3.caFile.clear();
    location.azure.caFile.clear();
    return location;
}

void copySharedSiteSettings(const Project &from, Project &to)
{
    const PostgresSettings own = to.postgres;
    to.postgres = from.postgres;
    to.postgres.dataParent = own.dataParent;
    to.postgres.walParent = own.walParent;
    to.postgres.listen = own.listen;
    to.postgres.firstLeader = own.firstLeader;
    to.postgres.stopOtherServers = own.stopOtherServers;
    to.postgres.adopted = from.postgres.adopted || from.hasAdoptedHost();
    const QString &named = from.postgres.tablespaceCluster.isEmpty() ? from.cluster : from.postgres.tablespaceCluster;
    to.postgres.tablespaceCluster = named == to.cluster ? QString() : named;
    to.postgres.parameters = own.parameters;
    to.postgres.unmanagedParameters = own.unmanagedParameters;
    for (const QString &name : sharedSiteParameters()) {
        to.postgres.parameters.remove(name);
        if (from.postgres.parameters.contains(name))
            to.postgres.parameters.insert(name, from.postgres.parameters.value(name));
    }
    to.patroni.restPort = from.patroni.restPort;
    to.haproxy.primaryPort = from.haproxy.primaryPort;
    to.haproxy.replicaPort = from.haproxy.replicaPort;
    to.pooler = from.pooler;
    to.security.tls = from.security.tls;
    to.security.plainClients = from.security.plainClients;
}

} // namespace

Project peerAsProject(const Project &project)
{
    Project peer = project;
    peer.cluster = project.peerSite.cluster;
    peer.hosts = project.peerSite.hosts;
    peer.haproxy.virtualIp = project.peerSite.virtualIp;
    peer.peerSite = {};
    return peer;
}

std::vector<Repository> peerRepositories(const Project &project)
{
    std::vector<Repository> all{{project.peerSite.repository, 1, QStringLiteral("peer_site.backup"),
                                 QStringLiteral("peer/backup/"), QStringLiteral("/etc/pgbackrest-peer")},
                                {project.peerSite.secondRepository, 2, QStringLiteral("peer_site.second_backup"),
                                 QStringLiteral("peer/backup2/"), QStringLiteral("/etc/pgbackrest-peer-repo2")}};
    std::erase_if(all, [](const Repository &repository) { return repository.type == RepositoryType::None; });
    return all;
}

QStringList peerSources(const Project &project)
{
    QStringList texts = project.peerSite.networks;
    for (const Host &host : project.peerSite.hosts) {
        if (host.has(Role::Postgres))
            texts << host.address;
    }
    QStringList sources;
    for (const QString &text : std::as_const(texts)) {
        if (const std::optional<IpNetwork> network = parseNetworkOrAddress(text))
            sources << cidrText(*network);
    }
    sources.removeDuplicates();
    return sources;
}

PeerSite asPeerSite(const Project &project)
{
    PeerSite site{project.cluster, project.id};
    for (const Host &host : project.hosts) {
        Host &listed = site.hosts.emplace_back();
        listed.name = host.name;
        listed.address = host.memberAddress();
        listed.roles = host.roles;
    }
    site.virtualIp = hasVirtualIp(project) ? project.haproxy.virtualIp : QString();
    site.companyCertificates = usesCompanyCa(project);
    site.repository = locationForPeer(project.backup);
    site.secondRepository = locationForPeer(project.backup.second);
    return site;
}

Project sharedSiteSettings(const Project &project)
{
    Project shared;
    copySharedSiteSettings(project, shared);
    shared.postgres.ldap.caFile.clear(); // a path on somebody's computer
    return shared;
}

Project withSharedSiteSettings(Project standby, const Project &primary)
{
    if (sharedSiteSettings(standby) != sharedSiteSettings(primary))
        copySharedSiteSettings(primary, standby);
    return standby;
}

bool isSharedSiteSecret(const QString &name)
{
    return name.startsWith(u"postgres/") || name == QLatin1String(secret_name::pooler)
           || name == QLatin1String(secret_name::ldapBind) || secret_name::isClientPassword(name);
}

} // namespace howdah
