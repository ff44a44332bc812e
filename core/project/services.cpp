#include "core/project/services.h"

#include "core/project/monitoring/monitoring.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

std::vector<const ClusterService *> servicesOn(const Project &project, const Host &host)
{
    std::vector<const ClusterService *> services;
    for (const ClusterService &service : clusterServices()) {
        if (service.runsOn(project, host))
            services.push_back(&service);
    }
    return services;
}

const ClusterService &clusterService(ServiceId id)
{
    return *std::ranges::find(clusterServices(), id, &ClusterService::id);
}

const ClusterService *findService(const QString &name)
{
    for (const ClusterService &service : clusterServices()) {
        if (name == QLatin1String(service.name))
            return &service;
    }
    return nullptr;
}

QString titleOf(const ClusterService &service)
{
    return QCoreApplication::translate("howdah::Plan", service.title);
}

std::vector<const ServicePort *> servicePorts()
{
    std::vector<const ServicePort *> ports;
    for (const ClusterService &service : clusterServices()) {
        for (const ServicePort &port : service.ports)
            ports.push_back(&port);
    }
    return ports;
}

std::vector<const ServicePort *> portsOn(const Project &project, const Host &host)
{
    std::vector<const ServicePort *> ports;
    for (const ClusterService *service : servicesOn(project, host)) {
        for (const ServicePort &port : service->ports) {
            if (!port.isForMonitoring() || exportsMetrics(project))
                ports.push_back(&port);
        }
    }
    return ports;
}

const ServicePort &servicePort(PortUser user)
{
    return *std::ranges::find(serviceWithPort(user).ports, user, &ServicePort::user);
}

const ClusterService &serviceWithPort(PortUser user)
{
    return *std::ranges::find_if(clusterServices(), [&](const ClusterService &service) {
        return std::ranges::count(service.ports, user, &ServicePort::user) > 0;
    });
}

bool admitsRoleOf(const ServicePort &port, const Host &host)
{
    return (port.from.contains(PortSource::Members) && host.has(Role::Postgres))
           || (port.from.contains(PortSource::EtcdHosts) && host.has(Role::Etcd))
           || (port.from.contains(PortSource::Balancers) && host.has(Role::Haproxy));
}

QString name(PortUser user)
{
    return QCoreApplication::translate("howdah::Plan", servicePort(user).label);
}

} // namespace howdah
