#include "core/project/network_address.h"
#include "core/project/rules/rules.h"
#include "core/project/site/peer_site.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::rules {

namespace {

void checkPeerHosts(const Project &project, Findings &findings)
{
    static const QRegularExpression hostName(QStringLiteral(R"(\A[A-Za-z0-9][A-Za-z0-9_.-]{0,62}\z)"));
    const PeerSite &peer = project.peerSite;
    const QString field = QStringLiteral("peer_site.hosts");
    const QString copyAgain = Text::tr("Copy the section from the other site's project again, with deploy --peer.");
    if (std::ranges::none_of(peer.hosts, [](const Host &host) { return host.has(Role::Postgres); }))
        findings.problem("peer-site", field, Text::tr("the other site has no PostgreSQL host"), copyAgain);
    for (const Host &other : peer.hosts) {
        const bool isAddress = parseIpAddress(other.address).has_value();
        if (!hostName.match(other.name).hasMatch() || !(isAddress || isHostName(other.address)))
            findings.problem("peer-site", field,
                             Text::tr("\"%1\" at \"%2\" is not a valid host").arg(other.name, other.address),
                             copyAgain);
        else if (!isAddress && other.has(Role::Postgres) && peer.networks.isEmpty())
            findings.problem(
                "peer-networks", QStringLiteral("peer_site.networks"),
                Text::tr("%1 of the other site has a host name, which a firewall cannot admit").arg(other.name),
                Text::tr("List the addresses or networks of the other site's members."));
        for (std::size_t i = 0; i < project.hosts.size(); ++i) {
            const Host &own = project.hosts[i];
            const bool isSameName = own.name.compare(other.name, Qt::CaseInsensitive) == 0;
            if (isSameName || own.memberAddress() == other.address)
                findings.problem(
                    "peer-host",
                    QStringLiteral("hosts[%1].%2").arg(i).arg(QLatin1String(isSameName ? "name" : "address")),
                    Text::tr("%1 is also a host of %2").arg(isSameName ? own.name : own.memberAddress(), peer.cluster),
                    Text::tr("Give each site its own hosts and host names."));
        }
    }
    for (const QString &network : peer.networks) {
        if (!parseNetworkOrAddress(network))
            findings.problem("peer-networks", QStringLiteral("peer_site.networks"),
                             Text::tr("\"%1\" is not an IP address or a network").arg(network),
                             Text::tr("Write it as 192.0.2.0/24."));
    }
    if (!peer.virtualIp.isEmpty() && !parseIpAddress(peer.virtualIp))
        findings.problem("peer-site", QStringLiteral("peer_site.virtual_ip"),
                         Text::tr("\"%1\" is not an IP address or a network").arg(peer.virtualIp), copyAgain);
    else if (!peer.virtualIp.isEmpty() && peer.virtualIp == project.haproxy.virtualIp)
        findings.problem("peer-host", QStringLiteral("haproxy.virtual_ip"),
                         Text::tr("%1 is also a host of %2").arg(peer.virtualIp, peer.cluster),
                         Text::tr("Give each site its own virtual IP address."));
}

} // namespace

void checkPeerSite(const Project &project, Findings &findings)
{
    static const QRegularExpression clusterName(QStringLiteral(R"(\A[a-z][a-z0-9_-]{0,39}\z)"));
    if (const QString &named = project.postgres.tablespaceCluster;
        !named.isEmpty() && !clusterName.match(named).hasMatch())
        findings.problem("peer-site", QStringLiteral("postgres.tablespace_cluster"),
                         Text::tr("\"%1\" is not a valid cluster name").arg(named),
                         Text::tr("Specify the cluster that created the tablespaces."));
    const PeerSite &peer = project.peerSite;
    if (peer == PeerSite())
        return;
    if (!clusterName.match(peer.cluster).hasMatch() || peer.cluster == project.cluster)
        findings.problem("peer-site", QStringLiteral("peer_site.cluster"),
                         Text::tr("\"%1\" cannot be the name of the other site").arg(peer.cluster),
                         Text::tr("Give each site its own cluster name."));
    checkPeerHosts(project, findings);
    const QString needsBackups = Text::tr("Each site needs a backup repository: a standby that falls behind reads it.");
    if (project.backup.type == RepositoryType::None)
        findings.problem("peer-repository", QStringLiteral("backup.type"), Text::tr("this site has no repository"),
                         needsBackups);
    if (peer.repository.type == RepositoryType::None)
        findings.problem("peer-repository", QStringLiteral("peer_site.backup.type"),
                         Text::tr("the other site has no repository"), needsBackups);
    std::vector<Repository> all = peerRepositories(project);
    for (const Repository &repository : all) {
        if (repository.type != RepositoryType::Host)
            checkRepositoryLocation(project, repository, findings);
    }
    std::ranges::copy(repositoriesOf(project), std::back_inserter(all));
    for (const Repository &repository : all) {
        if (repository.type == RepositoryType::Host)
            findings.problem(
                "peer-repository", repository.key("type"),
                Text::tr("a standby site cannot be used with a backup host: each site must read the other's "
                         "backups, and a backup host admits only the members of its own cluster"),
                Text::tr("Use an S3, Azure or SFTP repository, or a shared directory, at both sites."));
    }
}

} // namespace howdah::rules
