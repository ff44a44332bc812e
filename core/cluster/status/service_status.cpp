#include "core/cluster/status/service_status.h"

#include "core/cluster/status/unit_state.h"
#include "core/facts/host/haproxy_instance.h"

namespace howdah {

QStringList unitsOn(const ClusterService &service, const Project &project, const HostFacts &facts)
{
    return service.id == ServiceId::Haproxy ? QStringList{haproxyInstance(project.cluster, facts).unit}
                                            : service.units(project);
}

std::vector<ServiceStatus> serviceStatuses(const Project &project, const ClusterFacts &facts)
{
    std::vector<ServiceStatus> statuses;
    for (const Host &host : project.hosts) {
        const auto found = facts.constFind(host.name);
        if (found == facts.constEnd())
            continue;
        for (const ClusterService *service : servicesOn(project, host)) {
            ServiceStatus status{host.name, service->id, unitsOn(*service, project, *found)};
            for (const QString &unit : std::as_const(status.units))
                status.running += isUnitRunning(found->unit(unit).active) ? 1 : 0;
            statuses.push_back(std::move(status));
        }
    }
    return statuses;
}

} // namespace howdah
