#include "core/preflight/fact_checks.h"

#include "core/base/amount.h"
#include "core/plan/backup_space.h"
#include "core/plan/planner.h"
#include "core/platform/platform.h"
#include "core/preflight/mount_lookup.h"
#include "core/preflight/preflight_text.h"
#include "core/project/backup_host.h"
#include "core/project/layout/disk_layout.h"

#include <QSet>

#include <algorithm>

namespace howdah {

namespace {

constexpr qint64 gibi = 1024LL * 1024 * 1024;
constexpr qint64 forPackages = 2 * gibi;
constexpr qint64 forData = gibi; // an empty cluster and the WAL that it keeps
constexpr qint64 forChanges = gibi / 5;

QString size(qint64 bytes)
{
    return dataSizeText(bytes, 1);
}

bool needsPackages(const Project &project, const Host &host, const HostFacts &facts)
{
    const Result<QStringList> wanted = wantedPackages(project, host, facts);
    return wanted && std::any_of(wanted->begin(), wanted->end(), [&](const QString &package) {
               return !facts.installed.contains(package);
           });
}

void checkMount(const HostFacts &facts, const Mount &mount, qint64 needed, const QString &what, PreflightItems &items)
{
    const QString has = PreflightText::tr("%1 free on %2").arg(size(mount.available), mount.target);
    if (mount.size <= 0)
        items.notChecked(facts.host, "disk",
                         PreflightText::tr("could not determine the free space on %1").arg(mount.target));
    else if (mount.options.split(QLatin1Char(',')).contains(QStringLiteral("ro")))
        items.problem(
            facts.host, "disk", PreflightText::tr("%1 is mounted read-only").arg(mount.target),
            PreflightText::tr("check dmesg for the cause, then run mount -o remount,rw %1").arg(mount.target));
    else if (mount.available < needed)
        items.problem(facts.host, "disk", PreflightText::tr("only %1; %2 %3").arg(has, what, size(needed)),
                      PreflightText::tr("free up space, or use a larger disk"));
    else
        items.ok(facts.host, "disk", has);
}

void checkSystem(const Project &project, const Host &host, const HostFacts &facts, PreflightItems &items)
{
    const qint64 needed = needsPackages(project, host, facts) ? forPackages : forChanges;
    const QString what =
        needed == forPackages ? PreflightText::tr("the packages need") : PreflightText::tr("the required minimum is");
    QSet<QString> seen;
    for (const QString &path : {QStringLiteral("/usr"), QStringLiteral("/var"), QStringLiteral("/etc")}) {
        const Mount *mount = mountHolding(facts, path);
        if (mount == nullptr || seen.contains(mount->target))
            continue;
        seen.insert(mount->target);
        checkMount(facts, *mount, needed, what, items);
    }
    if (seen.isEmpty())
        items.notChecked(host.name, "disk", PreflightText::tr("could not list the host's file systems"));
}

/// The device that will hold the data once it is formatted; its other properties are the planner's to judge.
void checkDevice(const Host &host, const HostFacts &facts, const QString &mountPoint, PreflightItems &items)
{
    const BlockDevice *device = facts.device(host.devices.value(mountPoint));
    if (device == nullptr)
        return;
    if (device->size < forData)
        items.problem(host.name, "disk",
                      PreflightText::tr("device %1 for %2 has a size of only %3")
                          .arg(device->path, mountPoint, size(device->size)),
                      PreflightText::tr("use a device of at least %1").arg(size(forData)));
    else if (host.devices.value(mountPoint).startsWith(QLatin1String("/dev/nvme")))
        items.warning(
            host.name, "disk",
            PreflightText::tr("the device for %1 is specified as %2, but NVMe device numbers can change after a reboot")
                .arg(mountPoint, device->path),
            PreflightText::tr("Use the device's /dev/disk/by-id path in the project."));
    else
        items.ok(host.name, "disk",
                 PreflightText::tr("%1 (%2) for %3").arg(device->path, size(device->size), mountPoint));
}

void checkData(const Project &project, const Host &host, const HostFacts &facts, PreflightItems &items)
{
    if (project.disks.mode == DiskMode::FormatAndMount) {
        for (const QString &mountPoint : project.disks.mountPoints) {
            if (facts.mountAt(mountPoint) == nullptr)
                checkDevice(host, facts, mountPoint, items);
        }
    }
    const Result<Platform> platform = platformFor(project, facts.os);
    const QString parent = !project.postgres.dataParent.isEmpty() ? project.postgres.dataParent
                           : platform                             ? platform->postgresHome
                                                                  : QString();
    const Mount *mount = parent.isEmpty() ? nullptr : mountHolding(facts, parent);
    const bool isMounted = mount != nullptr && mount != mountHolding(facts, QStringLiteral("/usr"))
                           && mount != mountHolding(facts, QStringLiteral("/var"));
    if (isMounted)
        checkMount(facts, *mount, facts.control.isEmpty() ? forData : forChanges,
                   PreflightText::tr("the data directory needs at least"), items);
    QSet<const Mount *> seen{mount, mountHolding(facts, QStringLiteral("/usr")),
                             mountHolding(facts, QStringLiteral("/var"))};
    QStringList directories = externalDirectories(project);
    for (const ControlData &data : facts.control) {
        for (const DataLink &link : data.links)
            directories << link.resolved;
    }
    for (const QString &directory : std::as_const(directories)) {
        const Mount *other = mountHolding(facts, directory);
        if (other != nullptr && !seen.contains(other))
            checkMount(facts, *other, forChanges, PreflightText::tr("the required minimum is"), items);
        seen.insert(other);
    }
}

/// A deployment neither moves WAL nor drops a tablespace.
void checkPendingLayout(const Project &project, const HostFacts &facts, PreflightItems &items)
{
    const QString wal = walDirectory(project);
    const QStringList declared = externalDirectories(project);
    for (const ControlData &data : facts.control) {
        if (!wal.isEmpty()
            && std::ranges::none_of(data.links, [&](const DataLink &link) { return link.target == wal; }))
            items.warning(facts.host, "disk", PreflightText::tr("WAL is not yet stored in %1").arg(wal),
                          PreflightText::tr("After the deployment, reinitialize this member while it is a replica."));
        for (const DataLink &link : data.links) {
            const QString name = link.target.section(QLatin1Char('/'), -1);
            const bool wasDeclared = link.isWal()
                                         ? wal.isEmpty() && name == QStringLiteral("wal_") + project.cluster
                                         : name.startsWith(QStringLiteral("tablespace_%1_").arg(project.cluster));
            if (wasDeclared && !declared.contains(link.target))
                items.warning(
                    facts.host, "disk",
                    PreflightText::tr("%1 is not in the project, but remains in use").arg(link.target),
                    PreflightText::tr("Keep its disk. A deployment neither moves WAL nor drops a tablespace."));
        }
    }
}

/// Once there are backups, the alert backup-space knows better.
void checkBackupSpace(const PreflightInput &input, const Host &host, const QString &path, PreflightItems &items)
{
    const HostFacts &facts = hostIn(input.facts, host.name);
    if (facts.file(path).kind == FileKind::Directory && !facts.file(path).empty)
        return;
    const qint64 found = spaceForBackups(host, facts, path);
    if (const qint64 wanted = advisedBackupSpace(input.project, input.facts); found < wanted)
        items.warning(host.name, "disk",
                      PreflightText::tr("%1 has %2 for backups, which is less than half of a member's data disk")
                          .arg(path, size(found)),
                      PreflightText::tr("give the backup host a disk of at least %1").arg(size(wanted)));
    else
        items.ok(host.name, "disk", PreflightText::tr("%1 has %2 for backups").arg(path, size(found)));
}

} // namespace

void fact_check::space(const PreflightInput &input, PreflightItems &items)
{
    for (const Host &host : input.project.hosts) {
        const auto facts = input.facts.constFind(host.name);
        if (facts == input.facts.constEnd())
            continue;
        checkSystem(input.project, host, *facts, items);
        if (host.has(Role::Postgres)) {
            checkData(input.project, host, *facts, items);
            checkPendingLayout(input.project, *facts, items);
        }
        for (const Repository &repository : repositoriesOn(input.project, host))
            checkBackupSpace(input, host, repository.path, items);
    }
}

} // namespace howdah
