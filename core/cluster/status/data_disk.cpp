#include "core/cluster/status/data_disk.h"

#include "core/base/task_table.h"
#include "core/cluster/cluster_text.h"
#include "core/cluster/status/member_detail.h"
#include "core/facts/host/fstab.h"

#include <algorithm>
#include <iterator>

namespace howdah {

std::vector<DataLink> lostLinks(const HostFacts &facts)
{
    std::vector<DataLink> lost;
    for (const ControlData &data : facts.control) {
        // While a replica is being created, pg_control is missing and its directories may still be empty.
        if (!data.systemIdentifier.isEmpty())
            std::ranges::copy_if(data.links, std::back_inserter(lost),
                                 [](const DataLink &link) { return !link.present; });
    }
    return lost;
}

QString unmountedDataDisk(const Project &project, const QStringList &directories, const HostFacts &facts)
{
    if (facts.live)
        return {};
    const bool isDeployed = facts.unit(project.patroniUnit()).load == QLatin1String("loaded");
    const QStringList required =
        isDeployed && project.disks.mode != DiskMode::None ? project.disks.mountPoints : QStringList();
    for (const QString &directory : directories) {
        for (const QString &mountPoint : required) {
            if (isUnmountedAbove(mountPoint, directory, facts))
                return mountPoint;
        }
        // An entry of somebody else may be obsolete, or name a symbolic link: data that can be read take precedence.
        if (QString entry = unmountedFstabEntry(directory, facts); !entry.isEmpty() && facts.control.isEmpty())
            return entry;
    }
    for (const DataLink &link : lostLinks(facts)) {
        for (const QString &mountPoint : required) {
            if (isUnmountedAbove(mountPoint, link.resolved, facts))
                return mountPoint;
        }
        if (QString entry = unmountedFstabEntry(link.resolved, facts); !entry.isEmpty())
            return entry;
    }
    return {};
}

QString fullDataDisk(const Project &project, const HostFacts &facts)
{
    constexpr qint64 twoWalSegments = 32LL << 20;
    if (facts.control.isEmpty())
        return {};
    const QString &parent = project.postgres.dataParent;
    const QStringList paths =
        QStringList{parent.isEmpty() ? facts.control.firstKey() : parent} + linkedDirectories(facts);
    for (const QString &path : paths) {
        const Mount *mount = mountOf(path, facts);
        if (mount != nullptr && mount->size > 0
            && (mount->available < twoWalSegments || (mount->inodes > 0 && mount->freeInodes == 0)))
            return mount->target;
    }
    return {};
}

Advice unmountedDiskAdvice(const QString &host, const QString &mountPoint, bool isInFstab)
{
    const QString sentence =
        isInFstab
            ? ClusterText::tr(
                "On %1, attach the disk if it is missing and run sudo mount %2, then recover the cluster.")
            : ClusterText::tr("On %1, add the disk to /etc/fstab and run sudo mount %2, then recover the cluster.");
    return withCommand(sentence.arg(host, mountPoint), taskCommand(TaskId::Recover, "PROJECT"));
}

Advice fullDiskAdvice(const QString &host, const QString &mountPoint, const QString &candidate)
{
    if (candidate.isEmpty())
        return ClusterText::tr("Free space in %2 on %1 without deleting files in pg_wal, or enlarge the disk; Patroni "
                               "then starts PostgreSQL again.")
            .arg(host, mountPoint);
    return withCommand(ClusterText::tr("Free space in %2 on %1 without deleting files in pg_wal, or fail over to %3 "
                                       "and lose the commits that it has not received.")
                           .arg(host, mountPoint, candidate),
                       taskCommand(TaskId::Failover, "PROJECT %1", candidate));
}

} // namespace howdah
