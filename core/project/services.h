#pragma once

#include "core/project/project.h"

#include <functional>
#include <set>
#include <vector>

namespace howdah {

enum class PortUser { Postgres, PatroniRest, EtcdClients, EtcdPeers, HaproxyPrimary, HaproxyReplicas, HaproxyStats };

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
    std::set<Role> from; ///< the roles whose hosts must reach it
    bool forClients;     ///< the firewall opens it to the client networks
};

/// The systemd service that the hosts of a role run.
struct ClusterService {
    Role role;
    const char *roleName;             ///< in the project file: "postgres"
    const char *name;                 ///< on the command line: "patroni"
    QString (*unit)(const Project &); ///< for HAProxy the package's; a host may have another, see haproxyInstance()
    bool startsAsRoot;                ///< it may use ports below 1024
    std::vector<ServicePort> ports;
};

/// One row for each Role.
[[nodiscard]] const std::vector<ClusterService> &clusterServices();

[[nodiscard]] const ClusterService &serviceOf(Role role);
/// Null for an unknown name.
[[nodiscard]] const ClusterService *findService(const QString &name);

/// The ports of all services, in the order of the table.
[[nodiscard]] const std::vector<ServicePort> &servicePorts();
[[nodiscard]] const ServicePort &servicePort(PortUser user);
/// The role whose hosts listen on the port.
[[nodiscard]] Role roleOf(PortUser user);

/// Translated: "PostgreSQL", "Patroni's REST API".
[[nodiscard]] QString name(PortUser user);

} // namespace howdah
