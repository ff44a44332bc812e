#include "core/project/rules/rules.h"
#include "core/project/services.h"

#include <QSet>

#include <algorithm>
#include <optional>

namespace howdah::rules {

namespace {

struct Port {
    QString field;
    int number;
    QStringList hosts; ///< that listen there
    bool unprivileged; ///< the service does not start as root
};

std::vector<Port> portsOf(const Project &project)
{
    std::vector<Port> ports;
    for (const ServicePort *port : servicePorts()) {
        const ClusterService &service = serviceWithPort(port->user);
        QStringList hosts;
        for (const Host &host : project.hosts) {
            if (std::ranges::count(portsOn(project, host), port) > 0)
                hosts << host.name;
        }
        if (!hosts.isEmpty() || (service.role && !port->isForMonitoring()))
            ports.push_back({QLatin1String(port->field), port->number.read(project), hosts, !service.startsAsRoot});
    }
    // Of two ports that clash, the later one is reported.
    std::stable_partition(ports.begin(), ports.end(),
                          [](const Port &port) { return !port.field.startsWith(u"monitoring."); });
    return ports;
}

void checkRange(const Port &port, Findings &findings)
{
    if (port.number < 1 || port.number > 65535)
        findings.problem("port-range", port.field, Text::tr("%1 is not a valid port number").arg(port.number),
                         Text::tr("Use a port from 1 to 65535."));
    else if (port.unprivileged && port.number < 1024)
        findings.problem(
            "port-privileged", port.field,
            Text::tr("port %1 is a privileged port, and the service does not run as root").arg(port.number),
            Text::tr("Use a port from 1024 to 65535."));
}

/// The port on which sshd listens on the host, when it can be known: behind a forwarding (another address inside than
/// outside) the number that we connect to says nothing.
std::optional<int> sshPort(const Project &project, const Host &host)
{
    const int port = project.sshOf(host).port;
    if (port == 0)
        return 22;
    return host.memberAddress() == host.address ? std::optional(port) : std::nullopt;
}

} // namespace

void checkPorts(const Project &project, Findings &findings)
{
    const std::vector<Port> ports = portsOf(project);
    for (const Port &port : ports)
        checkRange(port, findings);

    QSet<QString> reported; // a clash stands in the settings once, however many hosts have both roles
    for (const Host &host : project.hosts) {
        QMap<int, QString> used;
        if (const std::optional<int> ssh = sshPort(project, host))
            used.insert(*ssh, QStringLiteral("SSH"));
        for (const Port &port : ports) {
            if (!port.hosts.contains(host.name))
                continue;
            if (used.contains(port.number) && !reported.contains(port.field)) {
                reported.insert(port.field);
                findings.problem("port-clash", port.field,
                                 Text::tr("port %1 is already used by %2 on %3")
                                     .arg(port.number)
                                     .arg(used.value(port.number), host.name),
                                 Text::tr("Choose another one."));
            }
            if (!used.contains(port.number))
                used.insert(port.number, port.field);
        }
    }
}

} // namespace howdah::rules
