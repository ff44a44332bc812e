#include "core/plan/needed_ports.h"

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
    for (const Role role : host.roles) {
        for (const ServicePort &port : serviceOf(role).ports)
            ports.push_back(
                {port.user, port.number.read(project), listenAddresses(port.user, project, host, facts), port.from});
    }
    return ports;
}

} // namespace howdah
