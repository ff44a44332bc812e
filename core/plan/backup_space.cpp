#include "core/plan/backup_space.h"

#include "core/facts/host/fstab.h"
#include "core/plan/host_size.h"

#include <algorithm>

namespace howdah {

namespace {

const BlockDevice *largestBlankDisk(const HostFacts &facts)
{
    const BlockDevice *largest = nullptr;
    for (const BlockDevice &device : facts.devices) {
        if (device.isBlank() && !device.readOnly && !device.isInstanceStorage()
            && device.size > (largest == nullptr ? 0 : largest->size))
            largest = &device;
    }
    return largest;
}

} // namespace

qint64 spaceForBackups(const Host &host, const HostFacts &facts, const QString &path)
{
    for (const auto &[mountPoint, name] : host.devices.asKeyValueRange()) {
        if (const BlockDevice *device = facts.device(name);
            device != nullptr && isUnmountedAbove(mountPoint, path, facts))
            return device->size;
    }
    const Mount *mount = mountOf(path, facts);
    return mount == nullptr ? 0 : mount->available;
}

qint64 advisedBackupSpace(const Project &project, const ClusterFacts &facts)
{
    qint64 largest = 0;
    for (const Host *member : project.withRole(Role::Postgres))
        largest = std::max(largest, sizeOf(project, *member, hostIn(facts, member->name)).disk);
    return largest / 2;
}

void useBackupHost(Project &project, int number, const QString &host, const ClusterFacts &facts)
{
    RepositorySettings &repository = number == 2 ? project.backup.second : project.backup;
    repository.type = RepositoryType::Host;
    repository.host = {host};
    if (repository.path == RepositorySettings().path)
        repository.path = backupMountPoint + u'/' + project.cluster;
    const auto chosen = std::ranges::find(project.hosts, host, &Host::name);
    if (chosen == project.hosts.end())
        return;
    chosen->roles.insert(Role::Backup);
    const HostFacts &found = hostIn(facts, host);
    const BlockDevice *blank = largestBlankDisk(found);
    if (blank == nullptr || !chosen->devices.isEmpty() || !isUnmountedAbove(backupMountPoint, repository.path, found))
        return;
    const QString link = QStringLiteral("/dev/disk/by-id/") + blank->stableId;
    chosen->devices.insert(backupMountPoint, blank->links.contains(link) ? link : blank->path);
}

QString proposedBackupHost(const Project &project, const ClusterFacts &facts)
{
    if (const std::vector<const Host *> named = project.withRole(Role::Backup); !named.empty())
        return named.front()->name;
    for (const Role role : {Role::Haproxy, Role::Etcd}) {
        for (const Host *host : project.withRole(role)) {
            Project trial = project;
            useBackupHost(trial, 1, host->name, facts);
            const qint64 space =
                spaceForBackups(*trial.findHost(host->name), hostIn(facts, host->name), trial.backup.path);
            if (!host->has(Role::Postgres) && space > 0 && space >= advisedBackupSpace(project, facts))
                return host->name;
        }
    }
    return {};
}

} // namespace howdah
