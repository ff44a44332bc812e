#pragma once

#include "core/project/project.h"

#include <functional>
#include <set>
#include <vector>

namespace howdah {

enum class ServiceId {
    Patroni,
    Etcd,
    Haproxy,
    PgBouncer,
    Keepalived,
    MemberCheck,
    BackupServer,
    ReloadWatch,
    NodeExporter,
    Alertmanager,
    Prometheus
};

enum class PortUser {
    Postgres,
    PatroniRest,
    EtcdClients,
    EtcdPeers,
    EtcdMetrics,
    HaproxyPrimary,
    HaproxyReplicas,
    HaproxyStats,
    HaproxyMetrics,
    PoolerPrimary,
    PoolerReplicas,
    BackupServer,
    NodeMetrics,
    Alertmanager,
    Prometheus
};

/// The components whose packages are named differently by each family and vendor.
enum class Component {
    Postgresql,
    Patroni,
    Etcd,
    PgBackRest,
    Haproxy,
    TimeSync,
    Xfs,
    Ext4,
    NodeExporter,
    Prometheus,
    Alertmanager,
    Nftables,
    PgBouncer,
    PostgresClient,
    Keepalived
};

/// Who connects to a port. The firewall admits only these.
enum class PortSource {
    Members,
    EtcdHosts,
    Balancers,
    Clients,       ///< postgres.client_networks
    Scrapers,      ///< monitoring.scrapers and the monitor hosts
    VirtualIpPeers ///< a load balancer releases the virtual IP address only after it has seen that another one can serve
};

/// Reads and writes a port number in a project. Construct it from a generic lambda that returns a reference to the member.
struct PortSetting {
    template <typename Access> explicit PortSetting(Access access) : read(access), write(access) {}

    std::function<int(const Project &)> read;
    std::function<int &(Project &)> write;
};

/// A TCP port of a service.
struct ServicePort {
    PortUser user;
    const char *label; ///< untranslated; see name(PortUser)
    const char *field; ///< its path in the project file
    PortSetting number;
    const char *process; ///< regular expression for the name of the listening process
    std::set<PortSource> from{};
    bool isProbed = true; ///< preflight connects to it from those hosts; otherwise it need only be free

    /// Such a port exists only while the project exports metrics.
    [[nodiscard]] bool isForMonitoring() const { return QLatin1String(field).startsWith(QLatin1String("monitoring.")); }
};

/// What is done for every service from its row, unless it needs code of its own.
enum class ServiceTask { Install, RestartAfterUpdate, Remove };

/// A systemd service of the cluster.
struct ClusterService {
    ServiceId id;
    const char *name;           ///< on the command line: "patroni"
    const char *title;          ///< for people; untranslated, see titleOf()
    std::optional<Role> role{}; ///< if the role is nothing but this service
    bool (*runsOn)(const Project &, const Host &);
    /// For HAProxy the package's; a host may have another, see unitsOn().
    QStringList (*units)(const Project &);
    /// Those that it runs with. The last one shows that it is installed, and has Howdah's header.
    QStringList (*files)(const Project &);
    std::optional<Component> package{};
    std::vector<ServicePort> ports{};
    bool startsAsRoot = false; ///< it may use ports below 1024
    /// Matches its units if a restart affects clients. needrestart and automatic updates then leave the service alone.
    const char *protectedUnits = nullptr;
    const char *whileStopped =
        nullptr; ///< for the preview of `stop`; untranslated. A role's service has its own preview
    std::set<ServiceTask> ownTasks{};
};

[[nodiscard]] const std::vector<ClusterService> &clusterServices();
[[nodiscard]] std::vector<const ClusterService *> servicesOn(const Project &project, const Host &host);
[[nodiscard]] const ClusterService &clusterService(ServiceId id);
/// Null for an unknown name.
[[nodiscard]] const ClusterService *findService(const QString &name);
[[nodiscard]] QString titleOf(const ClusterService &service);

/// The ports of all services, in the order of the table.
[[nodiscard]] std::vector<const ServicePort *> servicePorts();
/// Those on which the host is to listen.
[[nodiscard]] std::vector<const ServicePort *> portsOn(const Project &project, const Host &host);
[[nodiscard]] const ServicePort &servicePort(PortUser user);
[[nodiscard]] const ClusterService &serviceWithPort(PortUser user);
/// Whether the host is among the members, etcd hosts or load balancers that the port admits.
[[nodiscard]] bool admitsRoleOf(const ServicePort &port, const Host &host);

/// Translated: "PostgreSQL", "Patroni REST API".
[[nodiscard]] QString name(PortUser user);

} // namespace howdah
