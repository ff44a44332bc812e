#include "core/preflight/ports/port_plan.h"

#include "core/preflight/preflight_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// Results that are said in one breath.
struct Group {
    PortProbe probe; ///< the first of them
    Reach reach;
    QString detail;
    QString opens;
    QStringList ports;    ///< "5432"
    QStringList services; ///< "5432 (PostgreSQL)"
};

std::vector<Group> grouped(const std::vector<PortResult> &results)
{
    std::vector<Group> groups;
    for (const PortResult &result : results) {
        const PortProbe &probe = result.probe;
        auto group = std::find_if(groups.begin(), groups.end(), [&](const Group &other) {
            return other.probe.from == probe.from && other.probe.to == probe.to && other.reach == result.reach
                   && other.opens == result.opens
                   && (result.reach != Reach::NotTried || other.detail == result.detail)
                   // A silent port of ours and one that already serves have different causes.
                   && (result.reach != Reach::Refused || other.probe.token.isEmpty() == probe.token.isEmpty());
        });
        if (group == groups.end())
            group = groups.insert(groups.end(), Group{probe, result.reach, result.detail, result.opens, {}, {}});
        group->ports << QString::number(probe.port);
        group->services << QStringLiteral("%1 (%2)").arg(probe.port).arg(probe.service);
    }
    return groups;
}

QString target(const Group &group)
{
    return group.probe.to.isEmpty() ? group.probe.address
                                    : QStringLiteral("%1 (%2)").arg(group.probe.to, group.probe.address);
}

QString sourceAddress(const Project &project, const Group &group)
{
    const Host *host = project.findHost(group.probe.from);
    return host == nullptr ? group.probe.from : host->memberAddress();
}

PreflightItem itemOf(const Project &project, const Group &group)
{
    PreflightItem item{group.probe.from, group.probe.to, QStringLiteral("reach"), Verdict::Problem, {}, {}};
    const QString ports = (group.ports.size() == 1 ? PreflightText::tr("port %1") : PreflightText::tr("ports %1"))
                              .arg(group.services.join(QStringLiteral(", ")));
    const bool isOutside = group.probe.to.isEmpty();
    const QString allow =
        isOutside ? PreflightText::tr("allow TCP port %1 from %2 to %3")
                        .arg(group.ports.join(QStringLiteral(", ")), sourceAddress(project, group), group.probe.address)
                  : PreflightText::tr("allow TCP port %1 from %2 on %3")
                        .arg(group.ports.join(QStringLiteral(", ")), sourceAddress(project, group), group.probe.to);
    if (!group.opens.isEmpty()) {
        item.verdict = Verdict::Ok;
        item.text = PreflightText::tr("%1 currently blocks %2 with %3; the deployment will allow the connection")
                        .arg(target(group), ports, group.opens);
        return item;
    }
    switch (group.reach) {
    case Reach::Open:
        item.verdict = Verdict::Ok;
        item.text = PreflightText::tr("can reach %1 on %2").arg(target(group), group.ports.join(QStringLiteral(", ")));
        break;
    case Reach::Dropped:
        item.text =
            PreflightText::tr("%1 is not responding on %2: packets are being dropped").arg(target(group), ports);
        item.hint =
            allow
            + PreflightText::tr(
                ", both in the host firewall (nft, ufw, firewalld) and in any network firewall (security groups)");
        break;
    case Reach::Refused:
        item.text = PreflightText::tr("%1 refuses connections on %2").arg(target(group), ports);
        if (isOutside)
            item.hint = PreflightText::tr("check the endpoint's host name and port, and that the service is running");
        else if (group.probe.token.isEmpty())
            item.hint =
                PreflightText::tr(
                    "the service is running but not listening on %1, or a firewall is rejecting the connection: %2")
                    .arg(group.probe.address, allow);
        else
            item.hint =
                PreflightText::tr("the port has a listener, so a firewall is rejecting the connection: %1").arg(allow);
        break;
    case Reach::NoRoute:
        item.text = PreflightText::tr("no route to %1 on %2").arg(target(group), ports);
        item.hint =
            PreflightText::tr("check that %1 can reach the network of that address; if a firewall is the cause, %2")
                .arg(group.probe.from, allow);
        break;
    case Reach::NoName:
        item.text = PreflightText::tr("could not resolve the host name %1").arg(group.probe.address);
        item.hint =
            isOutside
                ? PreflightText::tr("correct the name or this host's DNS configuration (/etc/resolv.conf); a "
                                    "self-hosted S3 server may need uri_style: path")
                : PreflightText::tr("set cluster_address of %1 to its IP address, or make the name resolvable on %2")
                      .arg(group.probe.to, group.probe.from);
        break;
    case Reach::Stranger:
        item.text =
            PreflightText::tr("connections to %1 on %2 are answered by a different machine").arg(target(group), ports);
        item.hint =
            PreflightText::tr("check whether another machine has the address %1 or a proxy intercepts the connection")
                .arg(group.probe.address);
        break;
    case Reach::NotTried:
        item.verdict = Verdict::NotChecked;
        item.text = PreflightText::tr("the connection to %1 on %2 was not tested: %3")
                        .arg(target(group), group.ports.join(QStringLiteral(", ")), group.detail);
        break;
    }
    return item;
}

} // namespace

std::vector<PreflightItem> describeReach(const Project &project, const std::vector<PortResult> &results)
{
    std::vector<PreflightItem> items;
    for (const Group &group : grouped(results)) {
        PreflightItem &item = items.emplace_back(itemOf(project, group));
        // A site must be deployable while the other one is down, or does not admit it yet.
        if (item.verdict != Verdict::Problem || std::ranges::count(project.peerSite.hosts, item.peer, &Host::name) == 0)
            continue;
        item.verdict = Verdict::Warning;
        if (group.reach != Reach::NoName)
            item.hint = PreflightText::tr("check that %1 is running, and allow TCP port %2 between the sites in both "
                                          "directions; the firewalls that Howdah manages are opened when it updates %3")
                            .arg(item.peer, group.ports.join(QStringLiteral(", ")), project.peerSite.cluster);
    }
    return items;
}

} // namespace howdah
