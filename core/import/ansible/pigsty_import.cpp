#include "core/import/ansible/inventory_import.h"

#include "core/import/ansible/pigsty_settings.h"
#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"

#include <algorithm>

namespace howdah::importing {

namespace {

const auto pigstyCluster = QStringLiteral("pg_cluster");

struct Member {
    int host = 0;
    VariableView variables;
};
using Clusters = QMap<QString, std::vector<Member>>;

bool namesCluster(const Variables &variables)
{
    return variables.contains(pigstyCluster);
}

/// Every host of PostgreSQL by its cluster; the rest of the inventory is not looked at.
Result<Clusters> clustersIn(const InventorySource &source)
{
    const Inventory &inventory = source.inventory;
    std::vector<int> groups;
    for (std::size_t i = 0; i < inventory.groups.size(); ++i) {
        if (namesCluster(inventory.groups[i].variables))
            groups.push_back(static_cast<int>(i));
    }
    std::vector<int> hosts = inventory.hostsBelow(groups, {});
    for (std::size_t i = 0; i < inventory.hosts.size(); ++i) {
        if (namesCluster(inventory.hosts[i].variables))
            hosts.push_back(static_cast<int>(i));
    }
    std::sort(hosts.begin(), hosts.end());
    hosts.erase(std::unique(hosts.begin(), hosts.end()), hosts.end());
    Clusters clusters;
    for (const int host : hosts) {
        Result<VariableView> variables = source.variables.of(host);
        if (!variables)
            return fail(variables.error());
        ImportFaults quiet(ImportFaults::Answer::LeaveOut);
        if (const std::optional<QString> name = ValueReader(*variables, quiet).withoutMarking().text(pigstyCluster))
            clusters[*name].push_back({host, std::move(*variables)});
    }
    return clusters;
}

Result<QString> chosenCluster(const Clusters &clusters, const InventorySource &source)
{
    const QString &file = source.inventory.file;
    const QString names = fewOf(clusters.keys());
    if (clusters.isEmpty())
        return fail(errorAt(file, {}, ImportText::tr("no host group defines pg_cluster")));
    if (source.cluster.isEmpty() && clusters.size() > 1)
        return fail(
            errorAt(file, {}, ImportText::tr("the inventory contains several clusters: %1").arg(names),
                    ImportText::tr("Select one cluster, for example with --cluster %1.").arg(clusters.firstKey())));
    if (!source.cluster.isEmpty() && !clusters.contains(source.cluster))
        return fail(errorAt(file, {}, ImportText::tr("the inventory has no cluster \"%1\"").arg(source.cluster),
                            ImportText::tr("Available clusters: %1.").arg(names)));
    return source.cluster.isEmpty() ? clusters.firstKey() : source.cluster;
}

QString roleOf(const Member &member)
{
    ImportFaults quiet(ImportFaults::Answer::LeaveOut);
    return ValueReader(member.variables, quiet).withoutMarking().text(QStringLiteral("pg_role")).value_or(QString());
}

/// HAProxy runs beside every member there. etcd has hosts of its own, which every cluster of the inventory uses: theirs stay out of this one.
HostRoles rolesOfPigsty(const std::vector<Member> &members, const Inventory &inventory, bool isAlone,
                        QStringList &notes)
{
    HostRoles roles;
    for (const Member &member : members)
        roles[member.host] = {Role::Postgres, Role::Haproxy};
    const int group = inventory.findGroup(QStringLiteral("etcd"));
    const std::vector<int> voters = group < 0 ? std::vector<int>() : inventory.hostsBelow({group}, {});
    const bool isWithin =
        std::all_of(voters.begin(), voters.end(), [&](int host) { return roles.find(host) != roles.end(); });
    if (!voters.empty() && (isAlone || isWithin)) {
        for (const int host : voters)
            roles[host].insert(Role::Etcd);
        return roles;
    }
    if (!voters.empty())
        notes << ImportText::tr("The inventory's etcd hosts also serve other clusters, so this cluster gets its own "
                                "etcd on its PostgreSQL hosts.");
    for (auto &[host, runs] : roles)
        runs.insert(Role::Etcd);
    return roles;
}

QString memberName(const ValueReader &host)
{
    const std::optional<QString> cluster = host.text(pigstyCluster);
    const std::optional<QString> number = host.text(QStringLiteral("pg_seq"));
    return cluster && number ? *cluster + QLatin1Char('-') + *number
                             : host.text(QStringLiteral("nodename")).value_or(QString());
}

} // namespace

bool isPigsty(const Inventory &inventory)
{
    return std::any_of(inventory.groups.begin(), inventory.groups.end(),
                       [](const InventoryGroup &group) { return namesCluster(group.variables); })
           || std::any_of(inventory.hosts.begin(), inventory.hosts.end(),
                          [](const InventoryHost &host) { return namesCluster(host.variables); });
}

Result<QString> importPigsty(const InventorySource &source, Gathered &gathered)
{
    const Result<Clusters> clusters = clustersIn(source);
    if (!clusters)
        return fail(clusters.error());
    const Result<QString> name = chosenCluster(*clusters, source);
    if (!name)
        return fail(name.error());
    const std::vector<Member> members = clusters->value(*name);
    const auto primary = std::find_if(members.begin(), members.end(),
                                      [](const Member &one) { return roleOf(one) == QLatin1String("primary"); });
    const Member &first = primary == members.end() ? members.front() : *primary;
    gathered.project.cluster = clusterNameOf(*name, gathered.notes);
    takePigsty(first.variables, gathered);

    const HostRoles roles = rolesOfPigsty(members, source.inventory, clusters->size() == 1, gathered.notes);
    if (const Result<> made = makeHosts(source, roles, memberName, gathered); !made)
        return fail(made.error());
    Project &project = gathered.project;
    if (primary != members.end())
        project.postgres.firstLeader = nameOfMade(roles, first.host, project);
    for (const Member &member : members) {
        ImportFaults quiet(ImportFaults::Answer::LeaveOut);
        ValueReader(member.variables, quiet)
            .accept(QStringLiteral("pg_role"),
                    {QLatin1String(&member == &first ? "primary" : "replica"), QStringLiteral("offline")});
        if (roleOf(member) != QLatin1String("offline"))
            continue;
        // Kept for reports and exports; users do not get there.
        const QString offline = nameOfMade(roles, member.host, project);
        for (Host &host : project.hosts)
            host.tags.noLoadBalance = host.tags.noLoadBalance || host.name == offline;
    }
    noteTheRest(source, roles, first.variables, gathered);
    return ImportText::tr("a Pigsty inventory");
}

} // namespace howdah::importing
