#include "core/import/ansible/inventory_import.h"

#include "core/import/ansible/ansible_access.h"
#include "core/import/ansible/cluster_hosts.h"
#include "core/import/import_text.h"
#include "core/import/patroni/member_tags.h"
#include "core/import/topology.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/network_address.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::importing {

namespace {

constexpr std::size_t mostHosts = 500; // of a cluster; more are a mistake

/// Names are unique, and those of the inventory stay with their hosts.
class HostNames {
public:
    HostNames(const Inventory &inventory, const HostRoles &roles)
    {
        for (const auto &[host, ignored] : roles)
            taken_.insert(inventory.hosts[static_cast<std::size_t>(host)].name);
    }

    QString nameFor(const QString &source, const QString &wanted, const std::set<Role> &roles)
    {
        static const QRegularExpression foreign(QStringLiteral("[^A-Za-z0-9._-]+"));
        static const QRegularExpression edges(QStringLiteral(R"(\A[^A-Za-z0-9]+|[^A-Za-z0-9]+\z)"));
        const QString given = wanted.isEmpty() || given_.contains(wanted) ? source : wanted;
        QString name = QString(given).replace(foreign, QStringLiteral("-")).remove(edges).left(63);
        if (name.isEmpty() || parseIpAddress(given) || (name != source && isTaken(name))) {
            const QString stem = roles.contains(Role::Postgres) ? QStringLiteral("pg") : howdah::name(*roles.begin());
            int &number = numbers_[stem];
            do
                name = stem + QString::number(++number);
            while (isTaken(name));
        }
        given_.insert(name);
        return name;
    }

private:
    QSet<QString> taken_; // in the inventory
    QSet<QString> given_;
    QMap<QString, int> numbers_;

    [[nodiscard]] bool isTaken(const QString &name) const { return taken_.contains(name) || given_.contains(name); }
};

/// Refuses an unsupported topology, and takes the tags, which autobase has as "nosync=true,nofailover=true".
Result<> takeMemberVariables(const VariableView &view, Host &host, Gathered &gathered)
{
    if (Result<> checked = checkMemberVariables(view); !checked)
        return checked;
    ImportFaults quiet(ImportFaults::Answer::LeaveOut);
    const ValueReader variables(view, quiet);
    const auto key = QStringLiteral("patroni_tags");
    const std::optional<QString> pairs = variables.text(key);
    if (!pairs)
        return {};
    const ValueReader::Found found = variables.find(key);
    YamlValue tags = YamlValue::ofMap({});
    for (const QString &pair : pairs->split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        YamlValue value = YamlValue::ofText(pair.section(QLatin1Char('='), 1).trimmed());
        value.isPlain = true;
        value.position = found.value->position;
        tags.entries.push_back({pair.section(QLatin1Char('='), 0, 0).trimmed(), value.position, value});
    }
    gathered.keys.track(found.file, tags, key);
    return takeMemberTags(ValueReader(tags, found.file, {}, quiet), host, gathered.notes);
}

} // namespace

Result<> makeHosts(const InventorySource &source, const HostRoles &roles, NameOfHost nameOf, Gathered &gathered)
{
    const Inventory &inventory = source.inventory;
    if (roles.size() > mostHosts)
        return fail(
            errorAt(inventory.file, {}, ImportText::tr("too many hosts for one cluster: %1").arg(roles.size()),
                    ImportText::tr("List only this cluster's hosts in the groups [master], [replica] and [haproxy].")));
    HostNames names(inventory, roles);
    QStringList renamed;
    for (const auto &[number, runs] : roles) {
        const QString &name = inventory.hosts[static_cast<std::size_t>(number)].name;
        const Result<VariableView> view = source.variables.of(number);
        if (!view)
            return fail(view.error());
        // Without its address or port a host is not the one that was meant.
        ImportFaults faults(ImportFaults::Answer::Stop);
        ImportFaults quiet(ImportFaults::Answer::LeaveOut);
        const ValueReader variables(*view, quiet);
        Host host;
        host.roles = runs;
        takeAccess(*view, name, host, faults, gathered.notes);
        host.name = names.nameFor(name, nameOf == nullptr ? QString() : nameOf(variables), runs);
        if (Result<> taken = host.has(Role::Postgres) ? takeMemberVariables(*view, host, gathered) : Result<>(); !taken)
            return taken;
        if (faults.error())
            return fail(*faults.error());
        if (host.name != name)
            renamed << QStringLiteral("%1 (%2)").arg(host.name, name);
        gathered.project.hosts.push_back(host);
    }
    if (!renamed.isEmpty())
        gathered.notes << ImportText::tr("These hosts were renamed (original name in parentheses): %1.")
                              .arg(renamed.join(QStringLiteral(", ")));
    shareAccess(gathered.project);
    return {};
}

QString nameOfMade(const HostRoles &roles, int host, const Project &project)
{
    const auto found = roles.find(host);
    const auto index = static_cast<std::size_t>(std::distance(roles.begin(), found));
    return found == roles.end() || index >= project.hosts.size() ? QString() : project.hosts[index].name;
}

void noteTheRest(const InventorySource &source, const HostRoles &roles, const VariableView &variables,
                 Gathered &gathered)
{
    gathered.secrets.takeFrom(variables);
    std::vector<int> taken;
    for (const auto &[host, ignored] : roles)
        taken.push_back(host);
    gathered.notes << leftOut(source.inventory, taken);
    gathered.notes << gathered.secrets.notes();
    if (!source.variables.vaults().isEmpty())
        gathered.notes << ImportText::tr(
                              "Files encrypted with ansible-vault were not read: %1. If they contain settings other "
                              "than passwords, import a copy decrypted with `ansible-vault view`.")
                              .arg(source.variables.vaults().join(QStringLiteral(", ")));
}

} // namespace howdah::importing
