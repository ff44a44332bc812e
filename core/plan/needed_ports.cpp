#include "core/plan/needed_ports.h"

#include "core/project/monitoring/monitoring.h"

namespace howdah {

namespace {

/// Empty = every address.
QStringList listenAddresses(PortUser user, const Project &project, const Host &host, const HostFacts &facts)
{
    const QString &address = host.memberAddress();
    if (user == PortUser::EtcdClients || (user == PortUser::Postgres && facts.addresses.contains(address)))
        return {QStringLiteral("127.0.0.1"), address};
    if (user == PortUser::EtcdPeers)
        return {address};
    if (user == PortUser::HaproxyStats && !isWildcard(project.haproxy.statsBind))
        return {project.haproxy.statsBind};
    return {};
}

} // namespace

bool isWildcard(const QString &address)
{
    return address == QLatin1String("*") || address == QLatin1String("0.0.0.0") || address == QLatin1String("::");
}

std::vector<NeededPort> neededPorts(const Project &project, const Host &host, const HostFacts &facts)
{
    std::vector<NeededPort> ports;
    for (const ServicePort *port : portsOn(project, host))
        ports.push_back({port->user, port->number.read(project), listenAddresses(port->user, project, host, facts)});
    return ports;
}

bool isProbedFrom(const NeededPort &port, const Project &project, const Host &host)
{
    const ServicePort &known = servicePort(port.user);
    return known.isProbed
           && (admitsRoleOf(known, host)
               || (known.from.contains(PortSource::Scrapers) && isMonitorHost(project, host)));
}

} // namespace howdah
