#include "ui/wizard/hosts/host_edits.h"

#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <utility>

namespace howdah::ui {

namespace {

bool isRow(const Project &project, int row)
{
    return row >= 0 && row < static_cast<int>(project.hosts.size());
}

bool isTaken(const Project &project, const QString &name)
{
    return std::any_of(project.hosts.begin(), project.hosts.end(),
                       [&](const Host &host) { return host.name.compare(name, Qt::CaseInsensitive) == 0; });
}

bool matches(const QString &name, const char *pattern)
{
    return QRegularExpression(QLatin1String(pattern), QRegularExpression::CaseInsensitiveOption).match(name).hasMatch();
}

/// The role that a name such as "lb1" or "prod-db-2" stands for.
std::optional<Role> roleInName(const QString &name)
{
    if (matches(name, R"((^|[-._])(lb|haproxy|proxy|balancer|loadbalancer)[-_]?\d*([-._]|$))"))
        return Role::Haproxy;
    if (matches(name, R"((^|[-._])(backup|repo|pgbackrest)[-_]?\d*([-._]|$))"))
        return Role::Backup;
    if (matches(name, R"((^|[-._])etcd[-_]?\d*([-._]|$))"))
        return Role::Etcd;
    if (matches(name, R"((^|[-._])(pg|postgres|postgresql|db|database)[-_]?\d*([-._]|$))"))
        return Role::Postgres;
    return std::nullopt;
}

/// The row without an address that has this name, or else the first one whose role fits the name; -1 if there is none.
int emptyRowFor(const Project &project, const QString &name)
{
    const std::optional<Role> role = roleInName(name);
    int fitting = -1;
    for (int row = 0; isRow(project, row); ++row) {
        const Host &host = project.hosts[static_cast<std::size_t>(row)];
        if (!host.address.isEmpty())
            continue;
        if (host.name == name)
            return row;
        if (fitting < 0 && (!role || (!host.roles.empty() && *host.roles.begin() == *role)))
            fitting = row;
    }
    return fitting;
}

} // namespace

std::set<Role> likelyRoles(const Project &project, const QString &name)
{
    const std::set<Role> database = {Role::Postgres, Role::Etcd};
    const std::optional<Role> named = roleInName(name);
    if (named && *named != Role::Postgres)
        return {*named};
    const std::size_t members = project.withRole(Role::Postgres).size();
    const std::size_t voters = project.withRole(Role::Etcd).size();
    if (members < 3)
        return voters < 3 ? database : std::set<Role>{Role::Postgres};
    if (named)
        return {Role::Postgres};
    return project.withRole(Role::Haproxy).size() < 2 ? std::set<Role>{Role::Haproxy} : std::set<Role>{Role::Postgres};
}

QString freeName(const Project &project, const std::set<Role> &roles)
{
    const QString stem = roles.contains(Role::Postgres)  ? QStringLiteral("pg")
                         : roles.contains(Role::Haproxy) ? QStringLiteral("lb")
                                                         : QStringLiteral("etcd");
    for (int number = 1;; ++number) {
        const QString name = stem + QString::number(number);
        if (!isTaken(project, name))
            return name;
    }
}

int addHost(Project &project, const ListedHost &listed)
{
    int row = listed.address.isEmpty() ? -1 : emptyRowFor(project, listed.name);
    if (row < 0) {
        Host added;
        added.roles = likelyRoles(project, listed.name);
        added.name = listed.name.isEmpty() ? freeName(project, added.roles) : listed.name;
        row = static_cast<int>(project.hosts.size());
        project.hosts.push_back(added);
    } else if (!listed.name.isEmpty()) {
        renameHost(project, row, listed.name);
    }
    Host &host = project.hosts[static_cast<std::size_t>(row)];
    host.address = listed.address;
    if (!listed.user.isEmpty() && listed.user != project.ssh.user)
        host.ssh.user = listed.user;
    if (listed.port != 0 && listed.port != project.ssh.port)
        host.ssh.port = listed.port;
    return row;
}

void addEmptyMember(Project &project)
{
    addHost(project, {freeName(project, {Role::Postgres}), {}, {}, 0});
}

Project suggestedProject()
{
    Project project = newProject();
    for (const char *name : {"pg1", "pg2", "pg3", "lb1"})
        addHost(project, {QLatin1String(name), {}, {}, 0});
    return project;
}

int firstEmptyRow(const Project &project)
{
    const auto empty = std::find_if(project.hosts.begin(), project.hosts.end(),
                                    [](const Host &host) { return host.address.isEmpty(); });
    return empty == project.hosts.end() ? -1 : static_cast<int>(empty - project.hosts.begin());
}

void removeHosts(Project &project, const QList<int> &rows)
{
    const bool hadAdoptedHost = project.hasAdoptedHost();
    QList<int> fromBelow = rows;
    std::sort(fromBelow.begin(), fromBelow.end(), std::greater<>());
    for (const int row : fromBelow) {
        if (!isRow(project, row))
            continue;
        const QString name = project.hosts[static_cast<std::size_t>(row)].name;
        project.hosts.erase(project.hosts.begin() + row);
        if (project.findHost(name) != nullptr)
            continue; // another one of that name keeps what refers to it
        std::erase_if(project.disks.allowWipe, [&](const WipePermission &wipe) { return wipe.host == name; });
        if (project.postgres.firstLeader == name)
            project.postgres.firstLeader.clear();
        if (project.backup.test.host == name)
            project.backup.test.host.clear();
        project.monitoring.hosts.removeAll(name);
    }
    if (hadAdoptedHost && !project.hasAdoptedHost())
        project.postgres.adopted = true;
}

void renameHost(Project &project, int row, const QString &name)
{
    if (!isRow(project, row))
        return;
    Host &host = project.hosts[static_cast<std::size_t>(row)];
    const QString before = std::exchange(host.name, name);
    if (project.findHost(before) != nullptr)
        return;
    for (WipePermission &wipe : project.disks.allowWipe) {
        if (wipe.host == before)
            wipe.host = name;
    }
    if (!before.isEmpty() && project.postgres.firstLeader == before)
        project.postgres.firstLeader = name;
    if (!before.isEmpty() && project.backup.test.host == before)
        project.backup.test.host = name;
    std::ranges::replace(project.monitoring.hosts, before, name);
    for (QString *stores : {&project.backup.host.name, &project.backup.second.host.name}) {
        if (!before.isEmpty() && *stores == before)
            *stores = name;
    }
}

void setRole(Project &project, int row, Role role, bool has)
{
    if (!isRow(project, row))
        return;
    Host &host = project.hosts[static_cast<std::size_t>(row)];
    if (has) {
        host.roles.insert(role);
        return;
    }
    if (host.roles.erase(role) > 0 && role == Role::Backup && !host.has(Role::Postgres))
        host.devices.clear();
    if (role != Role::Postgres)
        return;
    host.tags = {};
    if (project.postgres.firstLeader == host.name)
        project.postgres.firstLeader.clear();
}

void setFirstLeader(Project &project, int row)
{
    if (!isRow(project, row))
        return;
    const Host &host = project.hosts[static_cast<std::size_t>(row)];
    setRole(project, row, Role::Postgres, true);
    // Unsaid, it is the first database host that may lead: nothing to write down.
    project.postgres.firstLeader.clear();
    if (project.firstLeader() != &host)
        project.postgres.firstLeader = host.name;
}

void setNeverLeads(Project &project, int row, bool never)
{
    if (!isRow(project, row))
        return;
    Host &host = project.hosts[static_cast<std::size_t>(row)];
    host.tags.noFailover = never;
    if (never && project.postgres.firstLeader == host.name)
        project.postgres.firstLeader.clear();
}

} // namespace howdah::ui
