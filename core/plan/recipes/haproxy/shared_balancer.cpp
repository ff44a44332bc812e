#include "core/plan/recipes/haproxy/shared_balancer.h"

#include "core/base/task_table.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/plan/plan_text.h"
#include "core/project/network_address.h"

#include <algorithm>

namespace howdah {

namespace {

QString ownerOfInstance(const HaproxyInstance &instance)
{
    return instance.cluster.isEmpty() ? instance.unit : PlanText::tr("cluster %1").arg(instance.cluster);
}

/// A host name may resolve to any address.
bool mayOverlap(const QString &address, const NeededPort &port)
{
    const std::optional<QHostAddress> theirs = parseIpAddress(address);
    const std::optional<QHostAddress> ours = parseIpAddress(port.bound.value(0));
    return isWildcard(address) || !theirs || !ours || *theirs == *ours;
}

bool isFreeOnBalancers(int port, const Project &project, const ClusterFacts &facts)
{
    if (std::ranges::any_of(servicePorts(), [&](const ServicePort *own) { return own->number.read(project) == port; }))
        return false;
    return std::ranges::none_of(project.withRole(Role::Haproxy), [&](const Host *host) {
        const HostFacts found = facts.value(host->name);
        return found.isListening(port)
               || !otherHaproxyOn({PortUser::HaproxyPrimary, port}, project.cluster, found).isEmpty();
    });
}

} // namespace

QString otherHaproxyOn(const NeededPort &port, const QString &cluster, const HostFacts &facts)
{
    if (serviceWithPort(port.user).id != ServiceId::Haproxy || servicePort(port.user).isForMonitoring())
        return {};
    for (const HaproxyInstance &other : otherHaproxyInstances(cluster, facts)) {
        const QStringList addresses = haproxyAddressesOn(port.port, other, facts);
        if (std::ranges::any_of(addresses, [&](const QString &address) { return mayOverlap(address, port); }))
            return ownerOfInstance(other);
    }
    // An instance whose configuration is elsewhere is known only by its sockets.
    const HaproxyInstance own = haproxyInstance(cluster, facts);
    const bool isListenedOn = std::ranges::any_of(facts.listeners, [&](const Listener &listener) {
        return listener.port == port.port && listener.process == QLatin1String("haproxy")
               && mayOverlap(listener.address, port);
    });
    const bool isOwnStopped = !own.isPackaged && facts.unit(own.unit).active == QLatin1String("inactive");
    return isListenedOn && isOwnStopped ? PlanText::tr("another HAProxy instance") : QString();
}

// Steps of ten keep the last digit, so the read/write and read-only ports of a cluster stay next to each other.
HaproxySettings withFreeHaproxyPorts(const Project &project, const ClusterFacts &facts)
{
    constexpr int step = 10;
    constexpr int highestPort = 65535;
    std::set<PortUser> clashing;
    for (const Host *host : project.withRole(Role::Haproxy)) {
        const HostFacts found = facts.value(host->name);
        for (const NeededPort &port : neededPorts(project, *host, found)) {
            if (!otherHaproxyOn(port, project.cluster, found).isEmpty())
                clashing.insert(port.user);
        }
    }
    Project changed = project;
    for (const PortUser user : clashing) {
        const PortSetting &setting = servicePort(user).number;
        const int first = setting.read(project) + step;
        for (int port = first; port <= std::min(highestPort, first + 100 * step); port += step) {
            if (isFreeOnBalancers(port, changed, facts)) {
                setting.write(changed) = port;
                break;
            }
        }
    }
    return changed.haproxy;
}

std::optional<Error> portClashError(const Project &project, const Host &host, const ClusterFacts &facts)
{
    const HostFacts found = facts.value(host.name);
    Project changed = project;
    changed.haproxy = withFreeHaproxyPorts(project, facts);
    QMap<QString, QStringList> portsByOwner;
    QStringList settings;
    for (const NeededPort &port : neededPorts(project, host, found)) {
        const QString owner = otherHaproxyOn(port, project.cluster, found);
        if (owner.isEmpty())
            continue;
        portsByOwner[owner] << QString::number(port.port);
        const ServicePort &known = servicePort(port.user);
        const int free = known.number.read(changed);
        const QString field = QLatin1String(known.field);
        settings << (free == port.port ? field : QStringLiteral("%1: %2").arg(field).arg(free));
    }
    if (settings.isEmpty())
        return std::nullopt;
    const QString comma = QStringLiteral(", ");
    QStringList uses;
    for (auto owner = portsByOwner.cbegin(); owner != portsByOwner.cend(); ++owner)
        uses << PlanText::tr("%1 by %2").arg(owner->join(comma), owner.key());
    return refusal(
        "port-in-use",
        PlanText::tr("HAProxy ports on %1 are already in use: %2").arg(host.name, uses.join(QStringLiteral("; "))),
        PlanText::tr("choose free ports in the Network step or in the project file (%1)").arg(settings.join(comma)));
}

std::vector<Note> sharedBalancerNotes(const QString &cluster, const HostFacts &facts, SharedEffect effect)
{
    const QString agree = PlanText::tr("schedule this with the other users of the load balancer");
    std::vector<Note> notes;
    for (const HaproxyInstance &other : otherHaproxyInstances(cluster, facts)) {
        if (facts.unit(other.unit).active != QLatin1String("active"))
            continue;
        const QString owner = ownerOfInstance(other);
        if (effect == SharedEffect::Reboot)
            notes.push_back({PlanText::tr("also ends the sessions of %1 if %2 reboots").arg(owner, facts.host), agree});
        else if (effect == SharedEffect::PackageRestart && other.isPackaged)
            notes.push_back({PlanText::tr("also ends the sessions of %1 if the haproxy package on %2 is upgraded, "
                                          "because the package restarts its service")
                                 .arg(owner, facts.host),
                             agree});
        else
            notes.push_back(
                {PlanText::tr("does not reload %1 on %2, which keeps running the old HAProxy after a package upgrade")
                     .arg(other.unit, facts.host),
                 other.cluster.isEmpty()
                     ? Advice(PlanText::tr("run systemctl reload %1 afterwards").arg(other.unit))
                     : advise(PlanText::tr("run %2 for %1 afterwards"), {owner, taskCommand(TaskId::Update)})});
    }
    return notes;
}

} // namespace howdah
