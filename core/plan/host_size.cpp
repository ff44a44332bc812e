#include "core/plan/host_size.h"

#include "core/platform/platform.h"

#include <algorithm>

namespace howdah {

namespace {

bool liesIn(const QString &path, const QString &directory)
{
    return path == directory || directory == QLatin1String("/") || path.startsWith(directory + QLatin1Char('/'));
}

/// Of a disk that is formatted the device's size, before and after: the plan that follows a deployment shall find the same.
qint64 dataDisk(const Project &project, const Host &host, const HostFacts &facts, const QString &dataParent)
{
    if (project.disks.mode == DiskMode::FormatAndMount) {
        for (const QString &mountPoint : project.disks.mountPoints) {
            if (!liesIn(dataParent, mountPoint))
                continue;
            // The name in the project can be gone after a reboot, or belong to another disk.
            const Mount *mount = facts.mountAt(mountPoint);
            if (const BlockDevice *mounted = mount == nullptr ? nullptr : facts.device(mount->source);
                mounted != nullptr)
                return mounted->size;
            if (const BlockDevice *device = facts.device(host.devices.value(mountPoint)); device != nullptr)
                return device->size;
        }
    }
    const Mount *nearest = nullptr;
    for (const Mount &mount : facts.mounts) {
        if (liesIn(dataParent, mount.target) && (nearest == nullptr || mount.target.size() >= nearest->target.size()))
            nearest = &mount;
    }
    // The others, ZFS and btrfs among them, share their room, so that their size is another one each day.
    const bool hasSizeOfItsOwn =
        nearest != nullptr && (nearest->type == QLatin1String("xfs") || nearest->type.startsWith(QLatin1String("ext")));
    return hasSizeOfItsOwn ? nearest->size : 0;
}

} // namespace

HostSize sizeOf(const Project &project, const Host &host, const HostFacts &facts)
{
    // The size of the disk limits only the WAL settings.
    QString dataParent =
        project.postgres.walParent.isEmpty() ? project.postgres.dataParent : project.postgres.walParent;
    if (dataParent.isEmpty()) {
        if (const Result<Platform> platform = platformFor(project, facts.os))
            dataParent = platform->postgresHome;
    }
    return {facts.memory, facts.cores, dataDisk(project, host, facts, dataParent)};
}

HostSize smallerOf(const HostSize &one, const HostSize &other)
{
    const qint64 disk =
        one.disk == 0 || other.disk == 0 ? std::max(one.disk, other.disk) : std::min(one.disk, other.disk);
    return {std::min(one.memory, other.memory), std::min(one.cores, other.cores), disk};
}

} // namespace howdah
