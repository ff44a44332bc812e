#include "core/plan/firewall_rules.h"

#include "core/facts/host/firewall_parser.h"
#include "core/plan/needed_ports.h"
#include "core/plan/recipes/virtual_ip/configured_keepalived.h"
#include "core/project/availability/pooler.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/network_address.h"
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

bool isForClients(const NeededPort &port, const Project &project)
{
    return servicePort(port.user).forClients
           && (port.user != PortUser::HaproxyStats || isSeenFromOutside(project.haproxy.statsBind));
}

/// The proof of service goes from a member through the load balancer.
std::set<Role> rolesThatConnect(const NeededPort &port)
{
    return port.user == PortUser::HaproxyPrimary || port.user == PortUser::HaproxyReplicas
               ? std::set<Role>{Role::Postgres}
               : port.from;
}

/// The pooler's ports have the same sources as HAProxy's.
std::set<int> withPoolerPorts(const NeededPort &port, const Project &project)
{
    if (port.user == PortUser::HaproxyPrimary && hasPooler(project))
        return {port.port, project.pooler.primaryPort, project.pooler.replicaPort};
    return {port.port};
}

std::vector<FirewallRule> scraperAccess(const Project &project, const Host &host, const ClusterFacts &facts)
{
    std::set<int> ports = scrapedPorts(project, host);
    if (host.has(Role::Postgres))
        ports.insert(project.patroni.restPort);
    std::vector<FirewallRule> rules;
    for (const QString &source : scraperSources(project, host, facts))
        rules.push_back({source, ports});
    return rules;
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
    std::vector<FirewallRule> rules = scraperAccess(project, host, facts);
    for (const InterfaceAddress &peer : vrrpPeers(project, host, facts)) {
        // A load balancer gives up the virtual IP address only after it has seen that another one can serve.
        rules.push_back({peer.address, {vrrpTraffic, project.haproxy.primaryPort}});
        if (hasPooler(project))
            rules.back().ports.insert(project.pooler.primaryPort);
    }
    for (const NeededPort &port : neededPorts(project, host, facts.value(host.name))) {
        const std::set<Role> roles = rolesThatConnect(port);
        for (const Host &other : project.hosts) {
            const bool connects = std::any_of(roles.begin(), roles.end(), [&](Role role) { return other.has(role); });
            if (other.name == host.name || !connects)
                continue;
            for (const QString &source : sourcesOf(other, facts)) {
                if (!own.contains(source))
                    rules.push_back({source, withPoolerPorts(port, project)});
            }
        }
        for (const QString &text : project.postgres.clientNetworks) {
            const std::optional<IpNetwork> network = parseIpNetwork(text);
            if (network && isForClients(port, project))
                rules.push_back({sourceText(*network), withPoolerPorts(port, project)});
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
