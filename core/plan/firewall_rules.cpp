#include "core/plan/firewall_rules.h"

#include "core/facts/host/firewall_parser.h"
#include "core/plan/recipes/virtual_ip/configured_keepalived.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/network_address.h"
#include "core/project/services.h"
#include "core/project/site/peer_site.h"
#include "core/resource/firewall_access.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// The form in which firewalls print a network.
QString sourceText(const IpNetwork &network)
{
    const QString address = network.base().toString();
    return network.prefix == addressBits(network.address) ? address
                                                          : QStringLiteral("%1/%2").arg(address).arg(network.prefix);
}

bool isSeenFromOutside(const QString &bind)
{
    const std::optional<QHostAddress> address = parseIpAddress(bind);
    return address ? !address->isLoopback() : bind != QLatin1String("localhost");
}

bool isForClients(const ServicePort &port, const Project &project)
{
    return port.from.contains(PortSource::Clients)
           && (port.user != PortUser::HaproxyStats || isSeenFromOutside(project.haproxy.statsBind));
}

std::set<int> portsAdmitting(PortSource source, const Project &project, const Host &host)
{
    std::set<int> numbers;
    for (const ServicePort *port : portsOn(project, host)) {
        if (port->from.contains(source))
            numbers.insert(port->number.read(project));
    }
    return numbers;
}

QStringList networksAdmitted(const ServicePort &port, const Project &project)
{
    const bool isForPeer = port.user == PortUser::Postgres || port.user == PortUser::PatroniRest;
    return (isForPeer ? peerSources(project) : QStringList())
           + (isForClients(port, project) ? project.postgres.clientNetworks : QStringList());
}

} // namespace

QStringList sourcesOf(const Host &host, const ClusterFacts &facts)
{
    QStringList sources;
    if (const std::optional<QHostAddress> address = parseIpAddress(host.memberAddress())) {
        sources << address->toString();
        if (const auto found = facts.constFind(host.name);
            found != facts.cend() && found->firstOfSubnet.contains(sources[0]))
            sources << found->firstOfSubnet[sources[0]];
        return sources;
    }
    for (const QString &own : facts.value(host.name).addresses) {
        const std::optional<QHostAddress> address = parseIpAddress(own);
        if (address && !address->isLoopback() && !own.startsWith(QLatin1String("fe80:"), Qt::CaseInsensitive))
            sources << address->toString();
    }
    return sources;
}

QStringList scraperSources(const Project &project, const Host &host, const ClusterFacts &facts)
{
    QStringList sources;
    for (const QString &text : project.monitoring.scrapers) {
        if (const std::optional<IpNetwork> network = parseIpNetwork(text))
            sources << sourceText(*network);
        else if (const std::optional<QHostAddress> address = parseIpAddress(text))
            sources << address->toString();
    }
    for (const Host *monitor : monitorHosts(project))
        sources += sourcesOf(*monitor, facts);
    const QStringList own = sourcesOf(host, facts);
    sources.removeIf([&](const QString &source) { return own.contains(source); });
    sources.removeDuplicates();
    return sources;
}

std::vector<FirewallRule> neededAccess(const Project &project, const Host &host, const ClusterFacts &facts)
{
    const QStringList own = sourcesOf(host, facts);
    std::vector<FirewallRule> rules;
    for (const QString &source : scraperSources(project, host, facts))
        rules.push_back({source, portsAdmitting(PortSource::Scrapers, project, host)});
    for (const InterfaceAddress &peer : vrrpPeers(project, host, facts)) {
        rules.push_back({peer.address, portsAdmitting(PortSource::VirtualIpPeers, project, host)});
        rules.back().ports.insert(vrrpTraffic);
    }
    for (const ServicePort *port : portsOn(project, host)) {
        const int number = port->number.read(project);
        for (const Host &other : project.hosts) {
            for (const QString &source : admitsRoleOf(*port, other) ? sourcesOf(other, facts) : QStringList()) {
                if (!own.contains(source))
                    rules.push_back({source, {number}});
            }
        }
        for (const QString &text : networksAdmitted(*port, project)) {
            if (const std::optional<IpNetwork> network = parseIpNetwork(text))
                rules.push_back({sourceText(*network), {number}});
        }
    }
    return mergedBySource(rules);
}

std::optional<QString> opensBetween(const Project &project, const Host &from, const Host &to, int port,
                                    const ClusterFacts &facts)
{
    const HostFacts found = facts.value(to.name);
    if (project.security.firewall == FirewallSetting::Leave)
        return std::nullopt;
    std::vector<FirewallRule> wanted;
    for (const QString &source : sourcesOf(from, facts))
        wanted.push_back({source, {port}});
    QStringList names;
    for (const FirewallFact &firewall : found.firewalls) {
        const bool isMissing = !withoutRule(firewall, wanted).empty();
        if (isMissing && !canBeOpened(firewall, found))
            return std::nullopt;
        if (isMissing)
            names << name(firewall);
    }
    return names.isEmpty() ? std::nullopt : std::optional(names.join(QStringLiteral(", ")));
}

} // namespace howdah
