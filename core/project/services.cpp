#include "core/project/services.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

const std::vector<ClusterService> &clusterServices()
{
    static const std::vector<ClusterService> services{
        {.role = Role::Postgres,
         .roleName = "postgres",
         .name = "patroni",
         .unit = [](const Project &p) { return p.patroniUnit(); },
         .startsAsRoot = false,
         .ports = {{PortUser::Postgres,
                    "PostgreSQL",
                    "postgres.port",
                    PortSetting([](auto &p) -> auto & { return p.postgres.port; }),
                    "postgres|postmaster",
                    {Role::Postgres, Role::Haproxy},
                    true},
                   {PortUser::PatroniRest,
                    QT_TRANSLATE_NOOP("howdah::Plan", "Patroni REST API"),
                    "patroni.rest_port",
                    PortSetting([](auto &p) -> auto & { return p.patroni.restPort; }),
                    "patroni|python.*",
                    {Role::Postgres, Role::Haproxy},
                    false}}},
        {.role = Role::Etcd,
         .roleName = "etcd",
         .name = "etcd",
         .unit = [](const Project &p) { return p.etcdUnit(); },
         .startsAsRoot = false,
         .ports = {{PortUser::EtcdClients,
                    QT_TRANSLATE_NOOP("howdah::Plan", "etcd client"),
                    "etcd.client_port",
                    PortSetting([](auto &p) -> auto & { return p.etcd.clientPort; }),
                    "etcd",
                    {Role::Postgres},
                    false},
                   {PortUser::EtcdPeers,
                    QT_TRANSLATE_NOOP("howdah::Plan", "etcd peer"),
                    "etcd.peer_port",
                    PortSetting([](auto &p) -> auto & { return p.etcd.peerPort; }),
                    "etcd",
                    {Role::Etcd},
                    false}}},
        {.role = Role::Haproxy,
         .roleName = "haproxy",
         .name = "haproxy",
         .unit = [](const Project &) { return QStringLiteral("haproxy.service"); },
         .startsAsRoot = true,
         .ports = {{PortUser::HaproxyPrimary,
                    QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy, leader"),
                    "haproxy.primary_port",
                    PortSetting([](auto &p) -> auto & { return p.haproxy.primaryPort; }),
                    "haproxy",
                    {},
                    true},
                   {PortUser::HaproxyReplicas,
                    QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy, replicas"),
                    "haproxy.replica_port",
                    PortSetting([](auto &p) -> auto & { return p.haproxy.replicaPort; }),
                    "haproxy",
                    {},
                    true},
                   {PortUser::HaproxyStats,
                    QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy statistics"),
                    "haproxy.stats_port",
                    PortSetting([](auto &p) -> auto & { return p.haproxy.statsPort; }),
                    "haproxy",
                    {},
                    true}}},
    };
    return services;
}

const ClusterService &serviceOf(Role role)
{
    return *std::ranges::find(clusterServices(), role, &ClusterService::role);
}

const ClusterService *findService(const QString &name)
{
    for (const ClusterService &service : clusterServices()) {
        if (name == QLatin1String(service.name))
            return &service;
    }
    return nullptr;
}

const std::vector<ServicePort> &servicePorts()
{
    static const std::vector<ServicePort> ports = [] {
        std::vector<ServicePort> all;
        for (const ClusterService &service : clusterServices())
            all.insert(all.end(), service.ports.begin(), service.ports.end());
        return all;
    }();
    return ports;
}

const ServicePort &servicePort(PortUser user)
{
    return *std::ranges::find(servicePorts(), user, &ServicePort::user);
}

Role roleOf(PortUser user)
{
    const auto hasPort = [&](const ClusterService &service) {
        return std::ranges::count(service.ports, user, &ServicePort::user) > 0;
    };
    return std::ranges::find_if(clusterServices(), hasPort)->role;
}

QString name(PortUser user)
{
    return QCoreApplication::translate("howdah::Plan", servicePort(user).label);
}

} // namespace howdah
