#include "core/project/project.h"

#include <QUuid>

#include <algorithm>

namespace howdah {

bool DiskSettings::mayWipe(const QString &host, const QString &deviceId) const
{
    return std::find(allowWipe.begin(), allowWipe.end(), WipePermission{host, deviceId}) != allowWipe.end();
}

bool PostgresSettings::mayStop(const QString &host, const QString &cluster) const
{
    return std::find(stopOtherServers.begin(), stopOtherServers.end(), ServerToStop{host, cluster})
           != stopOtherServers.end();
}

const Host *Project::findHost(const QString &name) const
{
    const auto found = std::find_if(hosts.begin(), hosts.end(), [&](const Host &host) { return host.name == name; });
    return found == hosts.end() ? nullptr : &*found;
}

std::vector<const Host *> Project::withRole(Role role) const
{
    std::vector<const Host *> found;
    for (const Host &host : hosts) {
        if (host.has(role))
            found.push_back(&host);
    }
    return found;
}

SshAccess Project::sshOf(const Host &host) const
{
    SshAccess access = host.ssh;
    if (access.user.isEmpty())
        access.user = ssh.user;
    if (access.port == 0)
        access.port = ssh.port;
    if (access.key.isEmpty())
        access.key = ssh.key;
    if (access.jumpHost.isEmpty())
        access.jumpHost = ssh.jumpHost;
    return access;
}

bool Project::hasAdoptedHost() const
{
    return std::ranges::any_of(hosts, [](const Host &host) { return !host.adopt.isEmpty(); });
}

const Host *Project::firstLeader() const
{
    if (const Host *named = findHost(postgres.firstLeader); named != nullptr && named->has(Role::Postgres))
        return named;
    // One that never leads makes no cluster either.
    const std::vector<const Host *> members = withRole(Role::Postgres);
    const auto leader =
        std::find_if(members.begin(), members.end(), [](const Host *member) { return !member->tags.noFailover; });
    if (leader != members.end())
        return *leader;
    return members.empty() ? nullptr : members.front();
}

QString Project::patroniUnit() const
{
    return isForeign() ? patroni.foreign.unit : QStringLiteral("patroni_%1.service").arg(cluster);
}

QString Project::etcdService() const
{
    return etcd.ownService ? QStringLiteral("etcd_") + cluster : QStringLiteral("etcd");
}

Project newProject()
{
    Project project;
    project.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    return project;
}

QString name(Role role)
{
    static constexpr std::array names{"postgres", "etcd", "haproxy", "backup"};
    return QLatin1String(names.at(static_cast<std::size_t>(role)));
}

std::optional<Role> roleFromName(const QString &name)
{
    for (const Role role : allRoles) {
        if (name == howdah::name(role))
            return role;
    }
    return std::nullopt;
}

} // namespace howdah
