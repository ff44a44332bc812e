#include "core/project/rules/rules.h"

#include "core/base/task_table.h"
#include "core/project/layout/disk_layout.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::rules {

namespace {

bool isDeviceName(const QString &device)
{
    static const QRegularExpression form(QStringLiteral(R"(\A(?!.*/\.\.?(/|\z))[^\s-][^\s"'\\;$`]*\z)"));
    return form.match(device).hasMatch()
           && (!device.startsWith(QLatin1Char('/')) || device.startsWith(QLatin1String("/dev/")));
}

void checkMountPoint(const QString &point, const QString &field, Findings &findings)
{
    if (isSystemPath(point))
        findings.problem("mount-point", field, Text::tr("%1 is a system directory").arg(point),
                         Text::tr("Use a dedicated directory, such as /data1."));
    else if (!isPlainPath(point))
        findings.problem("mount-point", field, Text::tr("\"%1\" is not a valid absolute path").arg(point),
                         Text::tr("Start the path with / and use only letters, digits, dots, dashes and "
                                  "underscores, with no trailing /."));
}

void checkMountPoints(const Project &project, Findings &findings)
{
    const QStringList &points = project.disks.mountPoints;
    for (qsizetype i = 0; i < points.size(); ++i) {
        const QString field = QStringLiteral("disks.mount_points[%1]").arg(i);
        const QString &point = points[i];
        checkMountPoint(point, field, findings);
        if (points.indexOf(point) < i)
            findings.problem("mount-point-unique", field, Text::tr("%1 is listed twice").arg(point),
                             Text::tr("Remove one of the two."));
    }
}

void checkDevices(const Project &project, Findings &findings)
{
    for (std::size_t i = 0; i < project.hosts.size(); ++i) {
        const Host &host = project.hosts[i];
        const QString field = QStringLiteral("hosts[%1].devices").arg(i);
        QMap<QString, QString> used;
        for (auto it = host.devices.begin(); it != host.devices.end(); ++it) {
            const QString entry = field + QLatin1Char('.') + it.key();
            if (host.has(Role::Backup))
                checkMountPoint(it.key(), entry, findings);
            else if (!project.disks.mountPoints.contains(it.key()))
                findings.problem("device-mount-point", entry,
                                 Text::tr("%1 has a device for %2, which is not a mount point in the project")
                                     .arg(host.name, it.key()),
                                 Text::tr("Add the mount point to disks.mount_points, or remove the device."));
            if (!isDeviceName(it.value()))
                findings.problem("device-name", entry,
                                 Text::tr("invalid device name \"%1\" for host %2").arg(it.value(), host.name),
                                 Text::tr("Use a path under /dev, preferably in /dev/disk/by-id."));
            else if (used.contains(it.value()))
                findings.problem("device-unique", entry,
                                 Text::tr("device %1 on %2 is assigned to both %3 and %4")
                                     .arg(it.value(), host.name, used.value(it.value()), it.key()),
                                 Text::tr("Use a separate device for each mount point."));
            used.insert(it.value(), it.key());
        }
        if (project.disks.mode != DiskMode::FormatAndMount || !host.has(Role::Postgres))
            continue;
        for (const QString &point : project.disks.mountPoints) {
            if (!host.devices.contains(point))
                findings.problem("device-missing", field, Text::tr("%1 has no device for %2").arg(host.name, point),
                                 Text::tr("Specify the block device to format for this mount point."));
        }
    }
}

void checkWipePermissions(const Project &project, Findings &findings)
{
    for (std::size_t i = 0; i < project.disks.allowWipe.size(); ++i) {
        const WipePermission &permission = project.disks.allowWipe[i];
        const QString field = QStringLiteral("disks.allow_wipe[%1]").arg(i);
        const Host *host = project.findHost(permission.host);
        if (host == nullptr || !(host->has(Role::Postgres) || host->has(Role::Backup)))
            findings.problem("wipe-host", field + QStringLiteral(".host"),
                             Text::tr("\"%1\" is not a PostgreSQL host in the project").arg(permission.host),
                             Text::tr("Specify a PostgreSQL host, or remove the entry."));
        if (permission.deviceId.isEmpty())
            findings.problem(
                "wipe-device", field + QStringLiteral(".device"),
                Text::tr("the disks.allow_wipe entry for %1 does not specify a device").arg(permission.host),
                advise(Text::tr("Specify the device by its stable ID, as shown in the error from `%1`."),
                       {taskCommand(TaskId::Plan)}));
    }
}

void checkDataPlace(const Project &project, Findings &findings)
{
    const QString &parent = project.postgres.dataParent;
    const auto field = QStringLiteral("postgres.data_parent");
    if (!parent.isEmpty() && !isPlainPath(parent)) {
        findings.problem("data-parent", field, Text::tr("\"%1\" is not a valid absolute path").arg(parent),
                         Text::tr("Start the path with / and use only letters, digits, dots, dashes and underscores, "
                                  "with no trailing /."));
        return;
    }
    if (!parent.isEmpty() && isSystemPath(parent)) {
        findings.problem("data-parent", field, Text::tr("%1 is a system directory").arg(parent),
                         Text::tr("Use a dedicated directory, such as /data1."));
        return;
    }
    if (project.disks.mode == DiskMode::None && parent.isEmpty() && !project.hosts.empty())
        findings.warning("system-disk", QStringLiteral("disks.mode"),
                         Text::tr("the data directory will be on the system disk: a full disk stops both the host and "
                                  "the database, and later deployments do not move the data"),
                         Text::tr("Configure a data disk (disks.mode) or a directory on one (postgres.data_parent)."));
    if (project.disks.mode == DiskMode::None || project.disks.mountPoints.isEmpty())
        return;
    const QStringList others = externalDirectories(project) << project.etcd.dataParent;
    bool allHaveOtherUses = true;
    for (const QString &point : project.disks.mountPoints) {
        if (isBelowOrEqual(parent, point))
            return;
        allHaveOtherUses = allHaveOtherUses && std::ranges::any_of(others, [&](const QString &path) {
                               return isBelowOrEqual(path, point);
                           });
    }
    // The data may be on a filesystem that the project does not manage.
    if (allHaveOtherUses && !parent.isEmpty())
        return;
    if (parent.isEmpty())
        findings.warning("data-parent", field,
                         Text::tr("the data directory is on the system disk, although the project has data disks"),
                         Text::tr("Set postgres.data_parent to one of the mount points."));
    else
        findings.problem("data-parent", field,
                         Text::tr("%1 is not on any of the project's disks (%2)")
                             .arg(parent, project.disks.mountPoints.join(QStringLiteral(", "))),
                         Text::tr("Set postgres.data_parent to a mount point or a directory under one."));
}

} // namespace

void checkDisks(const Project &project, Findings &findings)
{
    checkMountPoints(project, findings);
    checkDevices(project, findings);
    checkWipePermissions(project, findings);
    checkDataPlace(project, findings);
    checkLayout(project, findings);
    if (project.disks.mode != DiskMode::None && project.disks.mountPoints.isEmpty())
        findings.problem("mount-points", QStringLiteral("disks.mount_points"),
                         Text::tr("disk preparation is enabled, but no mount point is defined"),
                         Text::tr("Add a mount point, or set disks.mode to none."));
    if (project.disks.mode == DiskMode::None && !project.disks.mountPoints.isEmpty())
        findings.warning("disks-unused", QStringLiteral("disks.mode"),
                         Text::tr("the mount points are ignored because disks.mode is none"),
                         Text::tr("Set disks.mode to format or ownership, or remove the mount points."));
}

} // namespace howdah::rules
