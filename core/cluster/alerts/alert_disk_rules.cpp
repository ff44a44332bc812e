#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/restore_reserve.h"
#include "core/project/backup_host.h"
#include "core/project/layout/disk_layout.h"

#include <QSet>

#include <algorithm>

namespace howdah {

namespace {

/// The three largest. A directory gives way to its entries if one of them is at least half of it.
QStringList largestOn(const HostFacts &facts, const Mount &mount)
{
    const auto parentOf = [](const QString &path) { return path.section(u'/', 0, -2); };
    QSet<QString> opened;
    for (const auto &[path, size] : facts.largestPaths.asKeyValueRange()) {
        if (2 * size >= facts.largestPaths.value(parentOf(path)))
            opened << parentOf(path);
    }
    QStringList paths = facts.largestPaths.keys();
    paths.removeIf([&](const QString &path) {
        return opened.contains(path) || !opened.contains(parentOf(path))
               || mountOf(path, facts) != facts.mountAt(mount.target);
    });
    std::ranges::stable_sort(paths, std::greater(), [&](const QString &path) { return facts.largestPaths[path]; });
    paths = paths.mid(0, 3);
    for (QString &path : paths)
        path = QStringLiteral("%1 (%2)").arg(path, bytesText(facts.largestPaths[path]));
    return paths;
}

QString causeOfFilling(const HostFacts &facts, const Mount &mount)
{
    QStringList causes;
    if (const QStringList largest = largestOn(facts, mount); !largest.isEmpty())
        causes << AlertText::tr("most of the space is used by %1").arg(largest.join(QStringLiteral(", ")));
    if (facts.live && facts.live->waitingToArchive.value_or(0) > 16)
        causes << AlertText::tr("%1 WAL files are waiting to be archived").arg(*facts.live->waitingToArchive);
    constexpr qint64 share = 20; // what a replica that follows needs is less than that part of a disk
    if (facts.live && facts.live->slot && facts.live->slot->bytes > mount.size / share)
        causes << AlertText::tr("replication slot %1 retains %2 of WAL that its consumer has not read")
                      .arg(facts.live->slot->name, bytesText(facts.live->slot->bytes));
    if (!facts.oldCopies.isEmpty())
        causes << advise(
            AlertText::tr("old data directories are using space (%1); remove those that you no longer need with %2"),
            {facts.oldCopies.join(QStringLiteral(", ")), taskCommand(TaskId::Copies)});
    return causes.join(QStringLiteral("; "));
}

struct Disk {
    const Mount *mount;
    QString cause;
    Advice next;
};

Advice adviceForDataDisk(const Project &project, const HostFacts &facts, const Mount &mount)
{
    if (project.isForeign() || project.disks.mode == DiskMode::None
        || !project.disks.mountPoints.contains(mount.target))
        return AlertText::tr("Free space without deleting files in pg_wal, or enlarge the disk; PostgreSQL stops when "
                             "it is full.");
    const QString sentence =
        (project.disks.mode == DiskMode::FormatAndMount
             ? AlertText::tr("Free space without deleting files in pg_wal; or enlarge the device, or choose a larger "
                             "one in the project, and deploy.")
             : AlertText::tr("Free space without deleting files in pg_wal; or enlarge the device, and deploy."));
    return facts.oldCopies.isEmpty() ? byDeploying(sentence) : Advice(sentence); // the alert's own action removes those
}

/// The disks that a host cannot do without, each once.
std::vector<Disk> disksOf(const Project &project, const Host &host, const HostFacts &facts)
{
    std::vector<Disk> disks;
    const auto add = [&](const Mount *mount, const QString &cause, const Advice &next) {
        const bool isKnown = mount == nullptr || std::any_of(disks.begin(), disks.end(), [&](const Disk &disk) {
                                 return disk.mount->target == mount->target;
                             });
        if (!isKnown)
            disks.push_back({mount, cause, next});
    };
    if (host.has(Role::Postgres)) {
        for (const Mount &mount : dataMounts(project, facts))
            add(facts.mountAt(mount.target), causeOfFilling(facts, mount), adviceForDataDisk(project, facts, mount));
    }
    if (host.has(Role::Etcd))
        add(mountOf(etcdDataParent(project), facts), {},
            AlertText::tr("Free space or enlarge the disk; when it is full, this etcd member stops and no longer "
                          "counts toward quorum."));
    for (const Repository &repository : repositoriesOn(project, host))
        add(mountOf(repository.path, facts), {},
            byDeploying(
                AlertText::tr("Enlarge the disk or lower the retention, and deploy. When it is full, backups fail and "
                              "WAL accumulates on the leader.")));
    for (const char *path : {"/", "/var", "/var/log"})
        add(mountOf(QLatin1String(path), facts), {},
            AlertText::tr(
                "Free space or enlarge the disk; the operating system and services write their files and logs to it."));
    return disks;
}

void addDisk(const QString &host, const Disk &disk, const AlertLimits &limits, std::vector<Alert> &found)
{
    const Mount &mount = *disk.mount;
    const auto usedOf = [](qint64 free, qint64 all) {
        return 1 - static_cast<double>(free) / static_cast<double>(all);
    };
    if (mount.size > 0) {
        const double used = usedOf(mount.available, mount.size);
        if (const std::optional<AlertLevel> level = diskLevel(mount, used, limits)) {
            found.push_back(alertOn(host, AlertKind::DiskFilling, *level,
                                    AlertText::tr("%1: %2 is %3 % full (%4 free).")
                                        .arg(host, mount.target)
                                        .arg(qRound(used * 100))
                                        .arg(bytesText(mount.available)),
                                    disk.cause, disk.next));
            found.back().subject = host + mount.target;
        }
    }
    if (mount.inodes > 0 && usedOf(mount.freeInodes, mount.inodes) >= limits.diskWarningPercent / 100.0) {
        const bool isProblem = usedOf(mount.freeInodes, mount.inodes) >= limits.diskProblemPercent / 100.0;
        found.push_back(
            alertOn(host, AlertKind::DiskFilling, isProblem ? AlertLevel::Problem : AlertLevel::Warning,
                    AlertText::tr("%1: %2 has only %3 free inodes.").arg(host, mount.target).arg(mount.freeInodes),
                    AlertText::tr("a large number of small files is using up the inodes"),
                    AlertText::tr("Find the directory with the most files (du --inodes -x %1), and remove the files "
                                  "that you do not need.")
                        .arg(mount.target)));
        found.back().subject = host + mount.target + QStringLiteral("#files");
    }
}

/// The filesystems without reflinks that cannot hold a second copy of their data, as "pg1:/data1".
QStringList tooSmallForRestore(const HostFacts &facts)
{
    QStringList names;
    for (const Mount &mount : facts.mounts) {
        qint64 copied = 0;
        for (const DataPart &part : facts.dataParts) {
            if (!part.hasReflinks && part.link != QLatin1String("pg_wal") && mountOf(part.path, facts) == &mount)
                copied += std::max<qint64>(part.size, 0);
        }
        if (copied > 0 && fullCopySpace(copied) + restoreReserve(mount) > mount.available)
            names << facts.host + QLatin1Char(':') + mount.target;
    }
    return names;
}

void addRestoreSpace(const AlertInput &input, std::vector<Alert> &found)
{
    QStringList names;
    for (const HostFacts &facts : input.facts)
        names << tooSmallForRestore(facts);
    if (names.isEmpty() || input.project.backup.type == RepositoryType::None || input.project.isForeign())
        return;
    found.push_back(alertOn(
        {}, AlertKind::RestoreSpace, AlertLevel::Warning,
        AlertText::tr("A restore cannot keep the current data: a second copy does not fit on %1.")
            .arg(names.join(QStringLiteral(", "))),
        AlertText::tr("these filesystems have no reflinks"),
        input.project.withRole(Role::Postgres).size() > 1
            ? AlertText::tr("Enlarge the disks; until then, a point-in-time recovery must overwrite the current data.")
            : AlertText::tr("Enlarge the disks; until then, point-in-time recovery is not possible on this member.")));
}

} // namespace

std::optional<AlertLevel> diskLevel(const Mount &mount, double used, const AlertLimits &limits)
{
    const bool isHalf = used >= 0.5; // else it is small, and not full
    if (used >= limits.diskProblemPercent / 100.0
        || (isHalf && mount.available < (qint64{limits.freeProblemMegabytes} << 20)))
        return AlertLevel::Problem;
    if (used >= limits.diskWarningPercent / 100.0
        || (isHalf && mount.available < (qint64{limits.freeWarningMegabytes} << 20)))
        return AlertLevel::Warning;
    return std::nullopt;
}

std::optional<DiskUsage> fullestDisk(const Project &project, const Host &host, const HostFacts &facts)
{
    std::optional<DiskUsage> fullest;
    for (const Disk &disk : disksOf(project, host, facts)) {
        const Mount &mount = *disk.mount;
        if (mount.size <= 0)
            continue;
        const int percent = qRound((1 - static_cast<double>(mount.available) / static_cast<double>(mount.size)) * 100);
        if (!fullest || percent > fullest->percent)
            fullest = {mount.target, percent};
    }
    return fullest;
}

void addDisks(const AlertSight &sight, std::vector<Alert> &found)
{
    const AlertInput &input = sight.input;
    for (auto facts = input.facts.cbegin(); facts != input.facts.cend(); ++facts) {
        const Host *host = input.project.findHost(facts.key());
        for (const Disk &disk : host != nullptr ? disksOf(input.project, *host, *facts) : std::vector<Disk>())
            addDisk(facts.key(), disk, sight.limits, found);
    }
    addRestoreSpace(input, found);
}

} // namespace howdah
