#include "core/project/access/users.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/availability/pooler.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/backup_host.h"
#include "core/project/cluster_paths.h"
#include "core/project/huge_pages.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/monitoring/monitoring_names.h"
#include "core/project/services.h"

#include <QCoreApplication>

namespace howdah {

namespace {

template <Role role> bool hasRole(const Project &, const Host &host)
{
    return host.has(role);
}

template <QString (MonitoringNames::*unit)() const> QStringList monitoringUnit(const Project &project)
{
    return {(MonitoringNames(project.cluster).*unit)()};
}

template <QString (MonitoringNames::*unit)() const> QStringList monitoringUnitFile(const Project &project)
{
    return {ClusterPaths::unitFile(monitoringUnit<unit>(project).first())};
}

QString reloadWatchUnit(const Project &project)
{
    return QStringLiteral("reload_watch_%1.service").arg(project.cluster);
}

QString backupServerUnit(const Project &project)
{
    return QStringLiteral("pgbackrest_server_%1.service").arg(project.cluster);
}

} // namespace

// Members connect to the client ports of the load balancers to verify a deployment.
const std::vector<ClusterService> &clusterServices()
{
    using enum PortSource;
    using enum ServiceTask;
    static const std::vector<ClusterService> services{
        {.id = ServiceId::Patroni,
         .name = "patroni",
         .title = QT_TRANSLATE_NOOP("howdah::Plan", "Patroni and PostgreSQL"),
         .role = Role::Postgres,
         .runsOn = hasRole<Role::Postgres>,
         .units = [](const Project &p) { return QStringList{p.patroniUnit()}; },
         .files =
             [](const Project &p) {
                 const ClusterPaths paths(p.cluster);
                 return QStringList{ClusterPaths::unitFile(paths.patroniUnit()), accessStateFile(p.cluster),
                                    ldapAuthorityFile(p.cluster), hugePagesFile(p.cluster), paths.patroniConfig()};
             },
         .package = Component::Patroni,
         .ports = {{PortUser::Postgres,
                    "PostgreSQL",
                    "postgres.port",
                    PortSetting([](auto &p) -> auto & { return p.postgres.port; }),
                    "postgres|postmaster",
                    {Members, Balancers, Clients}},
                   {PortUser::PatroniRest,
                    QT_TRANSLATE_NOOP("howdah::Plan", "Patroni REST API"),
                    "patroni.rest_port",
                    PortSetting([](auto &p) -> auto & { return p.patroni.restPort; }),
                    "patroni|python.*",
                    {Members, Balancers, Scrapers}}},
         .protectedUnits = "^patroni_",
         .ownTasks = {Install, RestartAfterUpdate, Remove}},
        {.id = ServiceId::Etcd,
         .name = "etcd",
         .title = "etcd",
         .role = Role::Etcd,
         .runsOn = hasRole<Role::Etcd>,
         .units = [](const Project &p) { return QStringList{p.etcdUnit()}; },
         .files = [](const Project &p) { return QStringList{ClusterPaths::etcdUnitFile(p)}; },
         .package = Component::Etcd,
         .ports = {{PortUser::EtcdClients,
                    QT_TRANSLATE_NOOP("howdah::Plan", "etcd client"),
                    "etcd.client_port",
                    PortSetting([](auto &p) -> auto & { return p.etcd.clientPort; }),
                    "etcd",
                    {Members}},
                   {PortUser::EtcdPeers,
                    QT_TRANSLATE_NOOP("howdah::Plan", "etcd peer"),
                    "etcd.peer_port",
                    PortSetting([](auto &p) -> auto & { return p.etcd.peerPort; }),
                    "etcd",
                    {EtcdHosts}},
                   {PortUser::EtcdMetrics,
                    QT_TRANSLATE_NOOP("howdah::Plan", "etcd metrics"),
                    "monitoring.ports.etcd",
                    PortSetting([](auto &p) -> auto & { return p.monitoring.ports.etcd; }),
                    "etcd",
                    {Scrapers}}},
         .protectedUnits = "^etcd[._]",
         .ownTasks = {RestartAfterUpdate, Remove}},
        {.id = ServiceId::Haproxy,
         .name = "haproxy",
         .title = "HAProxy",
         .role = Role::Haproxy,
         .runsOn = hasRole<Role::Haproxy>,
         .units = [](const Project &) { return QStringList{QStringLiteral("haproxy.service")}; },
         .files = [](const Project &) { return QStringList(); }, // they depend on the host: haproxyInstance()
         .package = Component::Haproxy,
         .ports = {{PortUser::HaproxyPrimary,
                    QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy read/write"),
                    "haproxy.primary_port",
                    PortSetting([](auto &p) -> auto & { return p.haproxy.primaryPort; }),
                    "haproxy",
                    {Members, Clients, VirtualIpPeers},
                    false},
                   {PortUser::HaproxyReplicas,
                    QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy read-only"),
                    "haproxy.replica_port",
                    PortSetting([](auto &p) -> auto & { return p.haproxy.replicaPort; }),
                    "haproxy",
                    {Members, Clients},
                    false},
                   {PortUser::HaproxyStats,
                    QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy statistics"),
                    "haproxy.stats_port",
                    PortSetting([](auto &p) -> auto & { return p.haproxy.statsPort; }),
                    "haproxy",
                    {Clients}},
                   {PortUser::HaproxyMetrics,
                    QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy metrics"),
                    "monitoring.ports.haproxy",
                    PortSetting([](auto &p) -> auto & { return p.monitoring.ports.haproxy; }),
                    "haproxy",
                    {Scrapers}}},
         .startsAsRoot = true,
         .protectedUnits = R"(^haproxy\.)",
         .ownTasks = {RestartAfterUpdate, Remove}},
        {.id = ServiceId::PgBouncer,
         .name = "pgbouncer",
         .title = "PgBouncer",
         .runsOn = runsPooler,
         .units = poolerUnits,
         .files = poolerPaths,
         .package = Component::PgBouncer,
         .ports = {{PortUser::PoolerPrimary,
                    QT_TRANSLATE_NOOP("howdah::Plan", "PgBouncer read/write"),
                    "pooler.primary_port",
                    PortSetting([](auto &p) -> auto & { return p.pooler.primaryPort; }),
                    "pgbouncer",
                    {Members, Clients, VirtualIpPeers}},
                   {PortUser::PoolerReplicas,
                    QT_TRANSLATE_NOOP("howdah::Plan", "PgBouncer read-only"),
                    "pooler.replica_port",
                    PortSetting([](auto &p) -> auto & { return p.pooler.replicaPort; }),
                    "pgbouncer",
                    {Members, Clients}}},
         .protectedUnits = "^pgbouncer_",
         .whileStopped =
             QT_TRANSLATE_NOOP("howdah::Plan", "The pooler’s clients on this host are disconnected. They can use "
                                               "HAProxy’s ports. A virtual IP address moves to another load balancer."),
         .ownTasks = {RestartAfterUpdate}},
        {.id = ServiceId::Keepalived,
         .name = "keepalived",
         .title = "keepalived",
         .runsOn = [](const Project &p, const Host &host) { return hasVirtualIp(p) && host.has(Role::Haproxy); },
         .units = [](const Project &p) { return QStringList{keepalivedUnit(p)}; },
         .files = [](const Project &p) { return KeepalivedFiles(p).all(); },
         .package = Component::Keepalived,
         .protectedUnits = "^keepalived_",
         .whileStopped = QT_TRANSLATE_NOOP(
             "howdah::Plan",
             "This host releases the virtual IP address if it has it, which disconnects the clients of that address."),
         .ownTasks = {RestartAfterUpdate, Remove}},
        {.id = ServiceId::MemberCheck,
         .name = "member-check",
         .title = QT_TRANSLATE_NOOP("howdah::Plan", "Member check"),
         .runsOn = [](const Project &p, const Host &host) { return host.has(Role::Postgres) && !p.isForeign(); },
         .units = [](const Project &p) { return QStringList{MemberCheckNames{p.cluster}.unit()}; },
         .files =
             [](const Project &p) {
                 const MemberCheckNames names{p.cluster};
                 return QStringList{names.settingsFile(), ClusterPaths::unitFile(names.unit())};
             },
         .whileStopped = QT_TRANSLATE_NOOP(
             "howdah::Plan",
             "A hang of this member is not detected, and the member neither fences itself nor ends a fence."),
         .ownTasks = {Remove}},
        {.id = ServiceId::BackupServer,
         .name = "backup-server",
         .title = QT_TRANSLATE_NOOP("howdah::Plan", "pgBackRest server"),
         .runsOn =
             [](const Project &p, const Host &host) {
                 return isBackupHost(p, host)
                        || (p.backup.fromReplica && p.backup.type != RepositoryType::None && host.has(Role::Postgres)
                            && !p.isForeign());
             },
         .units = [](const Project &p) { return QStringList{backupServerUnit(p)}; },
         .files =
             [](const Project &p) {
                 return QStringList{backupServerConfigFile(p.cluster), ClusterPaths::unitFile(backupServerUnit(p))};
             },
         .package = Component::PgBackRest,
         .ports = {{PortUser::BackupServer,
                    QT_TRANSLATE_NOOP("howdah::Plan", "pgBackRest server"),
                    "backup.server_port",
                    PortSetting([](auto &p) -> auto & { return p.backup.serverPort; }),
                    "pgbackrest",
                    {Members}}},
         .whileStopped =
             QT_TRANSLATE_NOOP("howdah::Plan", "On a backup host, backups fail and WAL accumulates on the leader. On a "
                                               "member, backups read the files of another one."),
         .ownTasks = {Install}},
        {.id = ServiceId::ReloadWatch,
         .name = "reload-watch",
         .title = QT_TRANSLATE_NOOP("howdah::Plan", "HAProxy reload watch"),
         .runsOn = [](const Project &p, const Host &host) { return host.has(Role::Haproxy) && !p.isForeign(); },
         .units = [](const Project &p) { return QStringList{reloadWatchUnit(p)}; },
         .files =
             [](const Project &p) {
                 return QStringList{QStringLiteral("/usr/local/lib/howdah/reload-watch-") + p.cluster,
                                    ClusterPaths::unitFile(reloadWatchUnit(p))};
             },
         .whileStopped =
             QT_TRANSLATE_NOOP("howdah::Plan", "Sessions that were opened before a reload of HAProxy do not follow a "
                                               "failover, and the members’ names are not resolved again.")},
        {.id = ServiceId::NodeExporter,
         .name = "node-exporter",
         .title = "node_exporter",
         .runsOn = [](const Project &p, const Host &) { return exportsMetrics(p); },
         .units = monitoringUnit<&MonitoringNames::nodeExporterUnit>,
         .files = monitoringUnitFile<&MonitoringNames::nodeExporterUnit>,
         .package = Component::NodeExporter,
         .ports = {{PortUser::NodeMetrics,
                    "node_exporter",
                    "monitoring.ports.node",
                    PortSetting([](auto &p) -> auto & { return p.monitoring.ports.node; }),
                    "prometheus-node.*|node_exporter",
                    {Scrapers}}},
         .whileStopped = QT_TRANSLATE_NOOP(
             "howdah::Plan",
             "Prometheus raises no alerts about the disks, the databases and the backups of this host."),
         .ownTasks = {Install, Remove}},
        {.id = ServiceId::Alertmanager,
         .name = "alertmanager",
         .title = "Alertmanager",
         .runsOn = isMonitorHost,
         .units = monitoringUnit<&MonitoringNames::alertmanagerUnit>,
         .files = monitoringUnitFile<&MonitoringNames::alertmanagerUnit>,
         .package = Component::Alertmanager,
         .ports = {{PortUser::Alertmanager, "Alertmanager", "monitoring.ports.alertmanager",
                    PortSetting([](auto &p) -> auto & { return p.monitoring.ports.alertmanager; }),
                    "prometheus-aler.*|alertmanager"}},
         .whileStopped = QT_TRANSLATE_NOOP("howdah::Plan", "This host sends no notifications and no heartbeat."),
         .ownTasks = {Install, Remove}},
        {.id = ServiceId::Prometheus,
         .name = "prometheus",
         .title = "Prometheus",
         .runsOn = isMonitorHost,
         .units = monitoringUnit<&MonitoringNames::prometheusUnit>,
         .files = monitoringUnitFile<&MonitoringNames::prometheusUnit>,
         .package = Component::Prometheus,
         .ports = {{PortUser::Prometheus, "Prometheus", "monitoring.ports.prometheus",
                    PortSetting([](auto &p) -> auto & { return p.monitoring.ports.prometheus; }), "prometheus"}},
         .whileStopped = QT_TRANSLATE_NOOP(
             "howdah::Plan", "This host raises no alerts, and reports those that are firing as resolved."),
         .ownTasks = {Install, Remove}},
    };
    return services;
}

} // namespace howdah
