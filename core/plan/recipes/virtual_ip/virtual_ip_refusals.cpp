#include "core/plan/recipes/virtual_ip/virtual_ip_recipe.h"

#include "core/base/task_table.h"
#include "core/facts/host/upstream_version.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/virtual_ip/configured_keepalived.h"
#include "core/platform/cloud.h"
#include "core/project/availability/virtual_ip.h"

#include <algorithm>

namespace howdah {

namespace {

Error virtualIpBlocker(const QString &what, const Advice &hint)
{
    return refusal("virtual-ip-blocked", what, hint);
}

Error addressInUse(const Project &project, const QString &user)
{
    return virtualIpBlocker(
        PlanText::tr("the virtual IP address %1 is already in use: %2").arg(project.haproxy.virtualIp, user),
        PlanText::tr("set haproxy.virtual_ip to an unused address, or remove the address from its present owner"));
}

Error routerIdInUse(const Project &project, const QString &user)
{
    return virtualIpBlocker(
        PlanText::tr("the VRRP router id %1 is already in use: %2").arg(virtualRouterId(project)).arg(user),
        PlanText::tr("set haproxy.virtual_router_id to a number from 1 to 255 that is not used in the subnet"));
}

std::optional<Error> subnetRefusal(const Project &project, const HostFacts &facts)
{
    const QString &address = project.haproxy.virtualIp;
    const std::optional<InterfaceAddress> endpoint = vrrpEndpoint(project, facts);
    if (!endpoint)
        return virtualIpBlocker(
            PlanText::tr("the virtual IP address %1 is outside the subnets of %2 (%3)")
                .arg(address, facts.host,
                     facts.subnets.isEmpty() ? PlanText::tr("none found") : facts.subnets.join(QStringLiteral(", "))),
            PlanText::tr("set haproxy.virtual_ip to an unused address in a subnet that all load balancers share. If "
                         "they share none, remove the key and list all load balancers in the connection string"));
    const QHostAddress wanted(address);
    const quint32 hostBits = endpoint->prefix >= 32 ? 0 : ~quint32{0} >> std::max(0, endpoint->prefix);
    const quint32 hostPart = wanted.toIPv4Address() & hostBits;
    if (hostPart != 0 && hostPart != hostBits)
        return std::nullopt;
    return virtualIpBlocker(PlanText::tr("the virtual IP address %1 is the network or broadcast address of %2/%3 on %4")
                                .arg(address, IpNetwork{wanted, endpoint->prefix}.base().toString(),
                                     QString::number(endpoint->prefix), facts.host),
                            PlanText::tr("set haproxy.virtual_ip to an unused host address in that subnet"));
}

/// Another instance on the host, running or not. The RPM package has a sample configuration, which counts only if its service is in use.
std::optional<Error> localVrrpRefusal(const Project &project, const HostFacts &facts)
{
    const QString &address = project.haproxy.virtualIp;
    const UnitFact packaged = facts.unit(packagedKeepalivedUnit);
    const bool usesPackaged = packaged.active == u"active" || packaged.enabled == u"enabled";
    for (const VrrpInstance &other : facts.network.configured) {
        if (other.source == keepalivedConfig(project)
            || (other.source == u"/etc/keepalived/keepalived.conf" && !usesPackaged))
            continue;
        const QString user = PlanText::tr("see %1 on %2").arg(other.source, facts.host);
        if (other.addresses.contains(address))
            return addressInUse(project, user);
        if (other.routerId == virtualRouterId(project))
            return routerIdInUse(project, user);
    }
    const bool isConfigured = configuredKeepalived(project, facts).address == address;
    for (const InterfaceAddress &own : facts.network.interfaces) {
        if (own.address == address && !(own.isVirtual && isConfigured))
            return addressInUse(project, PlanText::tr("%1 has it on interface %2").arg(facts.host, own.interface));
    }
    return std::nullopt;
}

/// While the cluster's keepalived runs anywhere, the probe of another load balancer finds that one.
std::optional<Error> probeRefusal(const PlanContext &context, const HostFacts &facts)
{
    const Project &project = context.project;
    if (!facts.network.probe)
        return std::nullopt;
    const SubnetProbe &probe = *facts.network.probe;
    if (!probe.fault.isEmpty())
        return virtualIpBlocker(PlanText::tr("%1 could not check whether %2 is in use: %3")
                                    .arg(facts.host, project.haproxy.virtualIp, probe.fault),
                                PlanText::tr("a load balancer needs an Ethernet interface in that subnet, python3 or "
                                             "perl, and the capability CAP_NET_RAW"));
    bool ownsAddress = false;
    bool ownsRouterId = false;
    for (const Host &host : project.hosts) {
        const HostFacts &other = context.factsOf(host);
        const ConfiguredKeepalived present = configuredKeepalived(project, other);
        const bool runs = runsKeepalived(project, other) || other.network.holds(present.address);
        ownsAddress = ownsAddress || (runs && present.address == project.haproxy.virtualIp);
        ownsRouterId = ownsRouterId || (runs && present.routerId == virtualRouterId(project));
    }
    if (!ownsAddress && !probe.answeredBy.isEmpty())
        return addressInUse(project, PlanText::tr("the host with hardware address %1 answers ARP requests for it")
                                         .arg(probe.answeredBy.join(QStringLiteral(", "))));
    for (const VrrpInstance &other : probe.advertised) {
        if (!ownsRouterId && other.routerId == virtualRouterId(project))
            return routerIdInUse(project, PlanText::tr("%1 advertises it").arg(other.source));
    }
    return std::nullopt;
}

std::optional<Error> oldUfwRefusal(const Project &project, const HostFacts &facts)
{
    const QString version = facts.installed.value(QStringLiteral("ufw"));
    const bool isActive = std::ranges::count(facts.firewalls, FirewallKind::Ufw, &FirewallFact::kind) > 0;
    if (!isActive || project.security.firewall == FirewallSetting::Leave || version.isEmpty()
        || upstreamVersion(version) >= QVersionNumber(0, 36, 2))
        return std::nullopt;
    return virtualIpBlocker(
        PlanText::tr("ufw %1 on %2 cannot allow VRRP; that requires version 0.36.2").arg(version, facts.host),
        PlanText::tr("allow IP protocol 112 from the other load balancers in /etc/ufw/before.rules, and set "
                     "security.firewall to leave"));
}

/// A deployment cannot stop keepalived on a host that is not in the project, and without advertisements that host takes the address.
std::optional<Error> formerPeerRefusal(const PlanContext &context, const HostFacts &facts)
{
    const Project &project = context.project;
    const QMap<QString, QString> peers = configuredKeepalived(project, facts).peers;
    for (auto peer = peers.begin(); peer != peers.end(); ++peer) {
        const auto isPeer = [&](const Host &host) {
            return host.name == peer.key() || context.factsOf(host).network.holds(peer.value());
        };
        if (std::ranges::none_of(project.hosts, isPeer))
            return virtualIpBlocker(
                PlanText::tr("load balancer %1 (%2) is no longer in the project, but its keepalived would take the "
                             "virtual IP address")
                    .arg(peer.key(), peer.value()),
                advise(PlanText::tr(
                           "add the host to the project again, then run %1 (with --unreachable if the host is lost)"),
                       {taskCommand(TaskId::Remove, "PROJECT %1", peer.key())}));
    }
    return std::nullopt;
}

std::optional<Error> balancerRefusal(const PlanContext &context, const HostFacts &facts)
{
    for (const auto check : {cloudRefusal, subnetRefusal, localVrrpRefusal, oldUfwRefusal}) {
        if (std::optional<Error> refusal = check(context.project, facts))
            return refusal;
    }
    return probeRefusal(context, facts);
}

} // namespace

// The load balancers usually have the same problem, so only the first one is reported.
void refuseUnusableVirtualIp(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *host : context.project.withRole(Role::Haproxy)) {
        if (context.outOfService.contains(host->name))
            continue;
        const HostFacts &facts = context.factsOf(*host);
        std::optional<Error> refusal = formerPeerRefusal(context, facts);
        if (!refusal && hasVirtualIp(context.project))
            refusal = balancerRefusal(context, facts);
        if (refusal) {
            plan.refuse(*refusal);
            return;
        }
    }
}

} // namespace howdah
