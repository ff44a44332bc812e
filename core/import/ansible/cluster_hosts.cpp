#include "core/import/ansible/cluster_hosts.h"

#include "core/import/ansible/group_meaning.h"
#include "core/import/import_faults.h"
#include "core/import/import_text.h"
#include "core/import/key_ledger.h"
#include "core/project/file/yaml_parser.h"

#include <QMap>

#include <algorithm>
#include <iterator>

namespace howdah::importing {

namespace {

using Numbers = std::vector<int>;

Numbers sorted(Numbers numbers)
{
    std::sort(numbers.begin(), numbers.end());
    numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
    return numbers;
}

Numbers together(Numbers a, const Numbers &b)
{
    a.insert(a.end(), b.begin(), b.end());
    return sorted(std::move(a));
}

Numbers inBoth(const Numbers &a, const Numbers &b)
{
    Numbers both;
    std::set_intersection(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(both));
    return both;
}

class HostFinder {
public:
    explicit HostFinder(const Inventory &inventory) : inventory_(inventory), populated_(inventory.populated())
    {
        for (const InventoryGroup &group : inventory.groups)
            meanings_.push_back(meaningOf(group.name));
        for (const GroupMeaning &meaning : meanings_)
            closed_.push_back(meaning.foreign || isHelper(meaning));
    }

    Result<ClusterHosts> find(const QStringList &names)
    {
        QMap<QString, bool> clusters; // that the groups have a name for
        for (std::size_t i = 0; i < meanings_.size(); ++i) {
            const GroupMeaning &meaning = meanings_[i];
            if (populated_[i] && !meaning.foreign && isMember(meaning) && !meaning.cluster.isEmpty())
                clusters.insert(meaning.cluster, true);
        }
        QString cluster;
        if (const QString wanted = meaningOf(names.value(0)).cluster; clusters.contains(wanted))
            cluster = wanted;
        else if (const ClusterHosts own = hostsOf(QString()); !own.members.empty())
            return own;
        else if (clusters.size() == 1)
            cluster = clusters.firstKey();
        for (const QString &name : names) {
            if (cluster.isEmpty() && clusters.contains(meaningOf(name).cluster))
                cluster = meaningOf(name).cluster;
        }
        if (!cluster.isEmpty())
            return hostsOf(cluster);
        if (!clusters.isEmpty())
            return fail(
                errorAt(inventory_.file, {},
                        ImportText::tr("the inventory contains several clusters: %1").arg(fewOf(clusters.keys())),
                        ImportText::tr("Select one cluster, for example with --cluster %1.").arg(clusters.firstKey())));
        return fail(nobody());
    }

private:
    const Inventory &inventory_;
    std::vector<bool> populated_;
    std::vector<GroupMeaning> meanings_;
    std::vector<bool> closed_; // not entered by way of a group around it

    /// Has etcd or HAProxy, and perhaps PostgreSQL in its name.
    static bool isHelper(const GroupMeaning &meaning) { return meaning.etcd || meaning.haproxy; }
    static bool isMember(const GroupMeaning &meaning) { return meaning.isMember() && !isHelper(meaning); }

    template <typename Test> [[nodiscard]] Numbers groupsThat(const QString &cluster, Test test) const
    {
        Numbers found;
        for (std::size_t i = 0; i < meanings_.size(); ++i) {
            if (populated_[i] && !meanings_[i].foreign && meanings_[i].cluster == cluster && test(meanings_[i]))
                found.push_back(static_cast<int>(i));
        }
        return found;
    }

    [[nodiscard]] Numbers hostsIn(const Numbers &groups) const { return inventory_.hostsBelow(groups, closed_); }

    /// Those of groups that speak of PostgreSQL and of no role. A group around others speaks only where none has hosts of its own: below it may be
    /// anything.
    [[nodiscard]] Numbers plainMembers(const QString &cluster) const
    {
        const Numbers groups =
            groupsThat(cluster, [](const GroupMeaning &m) { return isMember(m) && !m.leader && !m.replica; });
        Numbers named;
        for (const int group : groups) {
            const Numbers &own = inventory_.groups[static_cast<std::size_t>(group)].hosts;
            named.insert(named.end(), own.begin(), own.end());
        }
        return named.empty() ? hostsIn(groups) : sorted(std::move(named));
    }

    void findMembers(const QString &cluster, ClusterHosts &found) const
    {
        const auto role = [&](bool GroupMeaning::*of, bool speaksOfPostgres) {
            return hostsIn(groupsThat(cluster, [&](const GroupMeaning &m) {
                return isMember(m) && m.*of && m.postgres == speaksOfPostgres;
            }));
        };
        const Numbers bareLeaders = role(&GroupMeaning::leader, false);
        const Numbers bareReplicas = role(&GroupMeaning::replica, false);
        const Numbers leaders = role(&GroupMeaning::leader, true);
        const Numbers replicas = role(&GroupMeaning::replica, true);
        const Numbers plain = plainMembers(cluster);
        if (!bareLeaders.empty() && !bareReplicas.empty()) {
            found.leaders = bareLeaders;
            found.members = together(bareLeaders, bareReplicas);
        } else if (!leaders.empty() && !replicas.empty()) {
            found.leaders = leaders;
            found.members = together(leaders, replicas);
        } else if (!plain.empty()) {
            // [master] alone may be that of anything, as Kubernetes has one; it counts for hosts that are members without it.
            found.members = together(plain, together(leaders, replicas));
            found.leaders = together(leaders, inBoth(bareLeaders, plain));
        } else {
            found.leaders = together(bareLeaders, leaders);
            found.members = together(found.leaders, together(bareReplicas, replicas));
        }
    }

    [[nodiscard]] ClusterHosts hostsOf(const QString &cluster) const
    {
        ClusterHosts found;
        found.cluster = cluster;
        findMembers(cluster, found);
        const auto helpers = [&](auto is) {
            Numbers hosts = hostsIn(groupsThat(cluster, is));
            return hosts.empty() && !cluster.isEmpty() ? hostsIn(groupsThat(QString(), is)) : hosts;
        };
        // Beside [haproxy] the balancers of a company are those of its web servers.
        found.haproxy = helpers([](const GroupMeaning &m) { return m.haproxy && !m.balancer; });
        if (found.haproxy.empty())
            found.haproxy = helpers([](const GroupMeaning &m) { return m.haproxy; });
        for (const int host : helpers([](const GroupMeaning &m) { return m.etcd; })) {
            if (std::binary_search(found.members.begin(), found.members.end(), host) || !isOfKubernetes(host))
                found.etcd.push_back(host);
        }
        return found;
    }

    /// Its inventories have a group [etcd], too.
    [[nodiscard]] bool isOfKubernetes(int host) const
    {
        const Numbers groups = inventory_.groupsOf(host);
        return std::any_of(groups.begin(), groups.end(), [this](int group) {
            const QString name = inventory_.groups[static_cast<std::size_t>(group)].name.toLower();
            return name.startsWith(QLatin1String("kube")) || name.startsWith(QLatin1String("k8s"))
                   || name.startsWith(QLatin1String("k3s"));
        });
    }

    [[nodiscard]] Error nobody() const
    {
        QStringList empty;
        for (std::size_t i = 0; i < meanings_.size(); ++i) {
            if (!populated_[i] && isMember(meanings_[i]))
                empty << QStringLiteral("[%1]").arg(inventory_.groups[i].name);
        }
        if (!empty.isEmpty())
            return errorAt(inventory_.file, {},
                           ImportText::tr("the PostgreSQL host groups are empty: %1").arg(fewOf(empty)),
                           ImportText::tr("Add your hosts to these groups. Lines that start with # are comments."));
        return errorAt(inventory_.file, {}, ImportText::tr("no PostgreSQL host group was found"),
                       ImportText::tr("Name the groups [master], [replica] and [haproxy], as the playbook does."));
    }
};

/// Identifies every host, also of a group with thousands.
QString omittedHosts(const QStringList &omitted, const QStringList &kept)
{
    constexpr qsizetype mostNames = 12;
    if (omitted.size() <= mostNames)
        return omitted.join(QStringLiteral(", "));
    return kept.isEmpty() ? ImportText::tr("all %1 hosts").arg(omitted.size())
                          : ImportText::tr("all hosts except %1").arg(kept.join(QStringLiteral(", ")));
}

void markVariables(const Variables &variables)
{
    for (const Variable &variable : variables)
        markImported(variable.value);
}

} // namespace

Result<ClusterHosts> clusterHosts(const Inventory &inventory, const QStringList &names)
{
    return HostFinder(inventory).find(names);
}

QStringList leftOut(const Inventory &inventory, const std::vector<int> &taken)
{
    QSet<int> used{allGroup};
    for (const int host : taken) {
        for (const int group : inventory.groupsOf(host))
            used.insert(group);
    }
    QStringList notes;
    Variables previous; // the hosts of a range share theirs
    for (std::size_t i = 0; i < inventory.groups.size(); ++i) {
        const InventoryGroup &group = inventory.groups[i];
        QStringList names;
        QStringList kept;
        for (const int number : group.hosts) {
            const InventoryHost &host = inventory.hosts[static_cast<std::size_t>(number)];
            if (std::binary_search(taken.begin(), taken.end(), number)) {
                kept << host.name;
                continue;
            }
            names << host.name;
            if (!previous.isSharedWith(host.variables))
                markVariables(host.variables);
            previous = host.variables;
        }
        if (names.isEmpty())
            continue;
        if (!used.contains(static_cast<int>(i)))
            markVariables(group.variables);
        const QString hosts = omittedHosts(names, kept);
        if (group.position.line == 0)
            notes << ImportText::tr("Ungrouped hosts were not imported: %1.").arg(hosts);
        else
            notes << ImportText::tr("%1:%2: these hosts of group %3 and their variables were not imported: %4.")
                         .arg(inventory.file, QString::number(group.position.line), group.name, hosts);
    }
    return notes;
}

} // namespace howdah::importing
