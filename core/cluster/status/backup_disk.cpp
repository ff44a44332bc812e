#include "core/cluster/status/backup_disk.h"

#include "core/base/amount.h"
#include "core/facts/host/fstab.h"
#include "core/project/backup_host.h"
#include "core/project/calendar.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace howdah {

namespace {

struct BackupDiskText {
    Q_DECLARE_TR_FUNCTIONS(howdah::BackupDiskText)
};

/// A full backup expires only when a later one is older than the retention period, and only after the next backup has been stored.
void addForecast(BackupDisk &disk, const Repository &repository, const std::vector<BackupStatus> &all,
                 const HostFacts &facts)
{
    constexpr double secondsPerDay = 86'400;
    std::vector<BackupStatus> full;
    std::ranges::copy_if(all, std::back_inserter(full), [&](const BackupStatus &one) {
        return one.repository == repository.number && one.type == u"full";
    });
    if (full.empty())
        return;
    disk.needed = full.back().repositorySize;
    const qint64 seconds = facts.clock / 1000 - full.front().stopped;
    const double days = static_cast<double>(seconds) / secondsPerDay;
    if (days < 1 || !facts.directorySizes.contains(repository.path))
        return;
    // Beside the full backups: WAL, and the differential and incremental backups.
    qint64 others = facts.directorySizes[repository.path];
    for (const BackupStatus &one : full)
        others -= one.repositorySize;
    const int interval = std::max(1, mostDaysBetween(repository.fullSchedule));
    const auto fullSize = static_cast<double>(disk.needed);
    const double othersPerDay = static_cast<double>(std::max<qint64>(others, 0)) / days;
    const double perDay = othersPerDay + fullSize / interval;
    const double growing = std::max(0.0, repository.retainDays + interval - days);
    const double growth = othersPerDay * growing + fullSize * std::max(1.0, std::ceil(growing / interval));
    disk.needed = static_cast<qint64>(std::min(growth, 1e18));
    if (disk.needed > disk.available && perDay > 0)
        disk.daysLeft =
            static_cast<int>(std::min<double>(static_cast<double>(disk.available) / perDay, interval + growing));
}

} // namespace

void addBackupDisks(ClusterStatus &status, const Project &project, const ClusterFacts &facts)
{
    for (const Host &host : project.hosts) {
        const HostFacts &found = hostIn(facts, host.name);
        for (const Repository &repository : repositoriesOn(project, host)) {
            const Mount *mount = mountOf(repository.path, found);
            if (mount == nullptr || !unmountedFstabEntry(repository.path, found).isEmpty())
                continue;
            BackupDisk disk{repository.number, host.name, mount->target, mount->size, mount->available};
            addForecast(disk, repository, status.backups, found);
            status.backupDisks.push_back(disk);
        }
    }
}

QString backupDiskText(const BackupDisk &disk)
{
    if (disk.needed == 0)
        return BackupDiskText::tr("%1 on %2 has %3 free").arg(disk.mount, disk.host, bytesText(disk.available));
    return BackupDiskText::tr("%1 on %2 has %3 free; the backups need up to %4 more")
        .arg(disk.mount, disk.host, bytesText(disk.available), bytesText(disk.needed));
}

} // namespace howdah
