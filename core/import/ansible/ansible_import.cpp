#include "core/import/ansible/inventory_import.h"

#include "core/import/ansible/ansible_access.h"
#include "core/import/ansible/ansible_settings.h"
#include "core/import/ansible/cluster_hosts.h"
#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"

#include <algorithm>

namespace howdah::importing {

namespace {

const auto playbookCluster = QStringLiteral("postgresql_cluster");
const auto autobaseCluster = QStringLiteral("patroni_cluster_name");

/// Whose variables these are: each has some that no other playbook knows.
enum class Playbook { Backrest, Autobase, Unknown };

Playbook playbookOf(const VariableView &variables, const Inventory &inventory)
{
    if (variables.find(playbookCluster) != nullptr)
        return Playbook::Backrest;
    for (const char *own : {"patroni_cluster_name", "patroni_superuser_username", "with_haproxy_load_balancing",
                            "postgresql_version", "postgresql_exists", "pgbackrest_install"}) {
        if (variables.find(QLatin1String(own)) != nullptr)
            return Playbook::Autobase;
    }
    // Its inventory alone: no other has all of these groups.
    const bool hasGroups = inventory.findGroup(QStringLiteral("etcd_cluster")) > 0
                           && inventory.findGroup(QStringLiteral("postgres_cluster")) > 0;
    return hasGroups ? Playbook::Autobase : Playbook::Unknown;
}

/// What the variables call the cluster, as far as that can be said before its hosts are known.
QString calledBy(const VariableView &variables)
{
    ImportFaults quiet(ImportFaults::Answer::LeaveOut);
    const ValueReader reader = ValueReader(variables, quiet).withoutMarking();
    if (const std::optional<QString> name = reader.text(autobaseCluster))
        return *name;
    const ValueReader::Found cluster = reader.find(playbookCluster);
    const YamlValue *name = cluster.value == nullptr ? nullptr : cluster.value->find(QStringLiteral("name"));
    return name == nullptr ? QString() : name->text;
}

/// Where the inventory names no etcd of its own.
void placeEtcd(HostRoles &roles, bool onBalancers, QStringList &notes)
{
    const auto has = [&](Role role) {
        return std::any_of(roles.begin(), roles.end(), [&](const auto &host) { return host.second.contains(role); });
    };
    if (has(Role::Etcd)) {
        if (onBalancers)
            notes << ImportText::tr(
                "etcd was assigned to the hosts in the inventory's etcd group; use_external_dcs was ignored.");
        return;
    }
    if (onBalancers && !has(Role::Haproxy)) {
        notes << ImportText::tr(
            "use_external_dcs is enabled but there is no HAProxy host, so etcd was assigned to the PostgreSQL hosts.");
        onBalancers = false;
    }
    for (auto &[host, runs] : roles) {
        if (runs.contains(onBalancers ? Role::Haproxy : Role::Postgres))
            runs.insert(Role::Etcd);
    }
}

HostRoles rolesOf(const ClusterHosts &hosts, const FoundSettings &settings, QStringList &notes)
{
    HostRoles roles;
    for (const int host : hosts.members)
        roles[host].insert(Role::Postgres);
    for (const int host : hosts.etcd)
        roles[host].insert(Role::Etcd);
    if (!settings.withoutBalancers) {
        for (const int host : hosts.haproxy)
            roles[host].insert(Role::Haproxy);
    } else if (!hosts.haproxy.empty()) {
        notes << ImportText::tr("with_haproxy_load_balancing is disabled, so the balancers group was not imported.");
    }
    placeEtcd(roles, settings.etcdOnBalancers, notes);
    return roles;
}

void takeFirstLeader(const ClusterHosts &hosts, const HostRoles &roles, Gathered &gathered)
{
    QStringList names;
    for (const int host : hosts.leaders)
        names << nameOfMade(roles, host, gathered.project);
    if (names.isEmpty())
        return;
    gathered.project.postgres.firstLeader = names.front();
    if (names.size() > 1)
        gathered.notes << ImportText::tr("Several hosts are marked as master (%1); %2 will be the initial leader.")
                              .arg(names.join(QStringLiteral(", ")), names.front());
}

void placeDisks(const std::vector<FoundDisk> &disks, Project &project)
{
    for (const FoundDisk &disk : disks)
        project.disks.mountPoints << disk.mountPoint;
    if (project.disks.mode != DiskMode::FormatAndMount)
        return;
    for (Host &host : project.hosts) {
        for (const FoundDisk &disk : disks) {
            if (host.has(Role::Postgres) && !disk.device.isEmpty())
                host.devices.insert(disk.mountPoint, disk.device);
        }
    }
}

void noteWhatRemains(Gathered &gathered)
{
    const std::vector<Host> &hosts = gathered.project.hosts;
    const bool publicOnly = std::all_of(hosts.begin(), hosts.end(), [](const Host &host) {
        return host.clusterAddress.isEmpty() && !isPrivateAddress(host.address);
    });
    if (publicOnly && hosts.size() > 1)
        gathered.notes << ImportText::tr("The hosts connect to each other through their SSH addresses. On EC2, set "
                                         "cluster_address to each host's private address.");
    const bool mayMove = std::any_of(hosts.begin(), hosts.end(), [](const Host &host) {
        return std::any_of(host.devices.begin(), host.devices.end(),
                           [](const QString &device) { return !device.startsWith(QLatin1String("/dev/disk/")); });
    });
    if (mayMove)
        gathered.notes << ImportText::tr(
            "Device names such as /dev/xvdb can change after a reboot. Use /dev/disk/by-id paths in hosts[].devices.");
    if (!gathered.project.withRole(Role::Haproxy).empty())
        gathered.notes << ImportText::tr("The HAProxy statistics page listens on 127.0.0.1. To use another address, "
                                         "set haproxy.stats_bind and haproxy.stats_user.");
}

} // namespace

Result<QString> importAnsible(const InventorySource &source, const QStringList &variableFiles, Gathered &gathered)
{
    const Result<VariableView> forAll = source.variables.ofAll();
    if (!forAll)
        return fail(forAll.error());
    const Result<ClusterHosts> hosts = clusterHosts(source.inventory, {source.cluster, calledBy(*forAll)});
    if (!hosts)
        return fail(hosts.error());
    // What holds for the first leader holds for the cluster.
    const Result<VariableView> variables =
        source.variables.of(hosts->leaders.empty() ? hosts->members.front() : hosts->leaders.front());
    if (!variables)
        return fail(variables.error());

    const QString otherwise = source.cluster.isEmpty() ? hosts->cluster : source.cluster;
    const Playbook playbook = playbookOf(*variables, source.inventory);
    FoundSettings settings;
    if (playbook == Playbook::Backrest) {
        Result<FoundSettings> found = takePlaybook(*variables, gathered);
        if (!found)
            return fail(found.error());
        settings = std::move(*found);
    } else if (playbook == Playbook::Autobase) {
        settings = takeAutobase(*variables, otherwise, gathered);
    } else {
        if (otherwise.isEmpty() && !variableFiles.isEmpty())
            return fail(
                errorAt(variableFiles.front(), {}, ImportText::tr("the variable postgresql_cluster is missing"),
                        ImportText::tr("Define postgresql_cluster with the keys name, primary_port, replica_port, "
                                       "patroni_port and datadir_parent, or specify --cluster NAME.")));
        if (otherwise.isEmpty())
            return fail(errorAt(source.inventory.file, {}, ImportText::tr("no cluster name was found"),
                                ImportText::tr("Add the variables file as a second file, or specify --cluster NAME.")));
        gathered.project.cluster = clusterNameOf(otherwise, gathered.notes);
    }
    const QString &name = gathered.project.cluster;
    if (QStringList ignored;
        hosts->cluster.isEmpty() && !source.cluster.isEmpty() && clusterNameOf(source.cluster, ignored) != name)
        return fail(errorAt(source.inventory.file, {},
                            ImportText::tr("the files describe cluster %1, not %2").arg(name, source.cluster)));
    if (!hosts->cluster.isEmpty())
        gathered.notes
            << ImportText::tr("The hosts were imported from the groups of cluster \"%1\".").arg(hosts->cluster);

    const HostRoles roles = rolesOf(*hosts, settings, gathered.notes);
    const auto nameOf = [](const ValueReader &host) {
        return host.text(QStringLiteral("hostname")).value_or(QString());
    };
    if (const Result<> made = makeHosts(source, roles, nameOf, gathered); !made)
        return fail(made.error());
    takeFirstLeader(*hosts, roles, gathered);
    placeDisks(settings.disks, gathered.project);
    noteTheRest(source, roles, *variables, gathered);
    noteWhatRemains(gathered);
    return playbook == Playbook::Autobase   ? ImportText::tr("an autobase inventory")
           : playbook == Playbook::Backrest ? ImportText::tr("a pg-patroni-backrest inventory")
                                            : ImportText::tr("an Ansible inventory");
}

} // namespace howdah::importing
