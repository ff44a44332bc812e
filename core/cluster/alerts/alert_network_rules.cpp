#include "core/cluster/alerts/alert_rules.h"

#include <algorithm>

namespace howdah {

namespace {

struct NetworkPath {
    QString from;
    LinkFact link;
};
using NetworkPaths = std::vector<NetworkPath>;

/// A service that hangs stops accepting connections too, which is not a fault of the network.
bool answersLocally(const HostFacts &host, const LinkFact &link)
{
    if (!host.isListening(link.port))
        return false;
    if (link.service == u"postgres")
        return host.live.has_value();
    return link.service == u"patroni" ? host.patroni.has_value() : host.etcd || host.etcdHealth;
}

/// A host without Patroni may not have been deployed yet, and the firewalls do not let it in.
NetworkPaths pathsWith(const ClusterFacts &facts, LinkFact::Result result)
{
    NetworkPaths paths;
    for (const auto &[name, host] : facts.asKeyValueRange()) {
        for (const LinkFact &link : host.links) {
            if (host.patroni && link.result == result && answersLocally(hostIn(facts, link.host), link))
                paths.push_back({name, link});
        }
    }
    return paths;
}

QStringList sortedHosts(QStringList hosts)
{
    hosts.sort();
    hosts.removeDuplicates();
    return hosts;
}

QStringList endsOf(const NetworkPaths &paths)
{
    QStringList hosts;
    for (const NetworkPath &path : paths)
        hosts << path.from << path.link.host;
    return sortedHosts(hosts);
}

/// The only host that is an end of every path; "" = there is none, or there are two.
QString commonEndOf(const NetworkPaths &paths)
{
    QStringList common = endsOf(paths);
    for (const NetworkPath &path : paths)
        common.removeIf([&](const QString &host) { return host != path.from && host != path.link.host; });
    return common.size() == 1 ? common.first() : QString();
}

/// The hosts that `host` is connected with, directly or through others.
QStringList sideOf(const QString &host, const ClusterFacts &facts)
{
    QStringList side{host};
    for (qsizetype done = 0; done < side.size(); ++done) {
        for (const auto &[name, own] : facts.asKeyValueRange()) {
            for (const LinkFact &link : own.links) {
                if (link.result != LinkFact::Result::Silent && (name == side[done] || link.host == side[done]))
                    side << name << link.host;
            }
        }
        side.removeDuplicates();
    }
    return sortedHosts(side);
}

Alert networkAlert(const QString &subject, const QStringList &failed, const NetworkPaths &paths, const QString &what,
                   const QString &next)
{
    Alert alert =
        alertOn(failed.size() == 1 ? failed.first() : QString(), AlertKind::Network, AlertLevel::Warning, what,
                failed.isEmpty() ? AlertText::tr("it is unknown which of these hosts is at fault") : QString(), next);
    alert.subject = subject;
    alert.failed = failed;
    alert.dependsOn = failed.isEmpty() ? endsOf(paths) : failed;
    return alert;
}

std::optional<Alert> partitionAlert(const NetworkPaths &blocked, const ClusterFacts &facts)
{
    QList<QStringList> sides;
    for (const QString &host : endsOf(blocked)) {
        if (const QStringList side = sideOf(host, facts); !sides.contains(side))
            sides << side;
    }
    if (sides.size() < 2)
        return std::nullopt;
    std::ranges::stable_sort(sides, {}, &QStringList::size);
    const bool hasLargest = sides.last().size() > sides.at(sides.size() - 2).size();
    QStringList names;
    QStringList isolated;
    for (const QStringList &side : std::as_const(sides)) {
        names << side.join(QStringLiteral(", "));
        if (hasLargest ? side != sides.last() : sides.size() > 2)
            isolated << side;
    }
    Alert alert = networkAlert(
        QStringLiteral("partition"), isolated, blocked,
        sides.size() == 2
            ? AlertText::tr("The network is partitioned: %1 cannot reach %2.").arg(names.first(), names.last())
            : AlertText::tr("The network is partitioned into groups that cannot reach each other: %1.")
                  .arg(names.join(QStringLiteral(" | "))),
        AlertText::tr("Restore the network between these hosts; the members rejoin by themselves."));
    alert.level = AlertLevel::Problem;
    return alert;
}

Alert blockedPortAlert(const NetworkPaths &paths)
{
    QStringList sources;
    QStringList targets;
    for (const NetworkPath &path : paths) {
        sources << path.from;
        targets << path.link.host;
    }
    const QString common = commonEndOf(paths);
    const QString port = QString::number(paths.front().link.port);
    const QString comma = QStringLiteral(", ");
    return networkAlert(paths.front().link.service, common.isEmpty() ? QStringList() : QStringList{common}, paths,
                        AlertText::tr("Port %1 is blocked from %2 to %3.")
                            .arg(port, sortedHosts(sources).join(comma), sortedHosts(targets).join(comma)),
                        AlertText::tr("Allow port %1 in the firewalls between these hosts.").arg(port));
}

} // namespace

Witnesses witnessesOf(const ClusterFacts &facts, const QString &host)
{
    Witnesses witnesses;
    for (const auto &[name, own] : facts.asKeyValueRange()) {
        // A member that reaches nobody may be the one that is cut off.
        const bool isConnected = std::ranges::any_of(
            own.links, [](const LinkFact &link) { return link.result != LinkFact::Result::Silent; });
        for (const LinkFact &link : own.links) {
            if (link.host == host && isConnected)
                (link.result == LinkFact::Result::Silent ? witnesses.failing : witnesses.reaching) << name;
        }
    }
    return {sortedHosts(witnesses.reaching), sortedHosts(witnesses.failing)};
}

void addNetworkAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterFacts &facts = sight.input.facts;
    const NetworkPaths blocked = pathsWith(facts, LinkFact::Result::Silent);
    if (const std::optional<Alert> partition = partitionAlert(blocked, facts)) {
        found.push_back(*partition);
        return;
    }
    // Any network retransmits a packet now and then. One that loses many also lets some connections time out.
    NetworkPaths troubled = pathsWith(facts, LinkFact::Result::Lossy);
    const std::size_t retransmitted = troubled.size();
    troubled.insert(troubled.end(), blocked.begin(), blocked.end());
    if (const QString host = commonEndOf(troubled); retransmitted >= 2 && troubled.size() >= 3 && !host.isEmpty()) {
        found.push_back(
            networkAlert(QStringLiteral("loss"), {host}, troubled,
                         AlertText::tr("The network between %1 and the other hosts is losing packets.").arg(host),
                         AlertText::tr("Check the network interface and the switch of %1.").arg(host)));
        return;
    }
    QMap<QString, NetworkPaths> byService;
    for (const NetworkPath &path : blocked)
        byService[path.link.service].push_back(path);
    for (const NetworkPaths &paths : std::as_const(byService))
        found.push_back(blockedPortAlert(paths));
}

} // namespace howdah
