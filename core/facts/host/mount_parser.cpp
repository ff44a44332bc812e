#include "core/facts/host/mount_parser.h"

#include "core/facts/json.h"
#include "core/facts/sections.h"

namespace howdah {

Result<std::vector<Mount>> parseMounts(const QByteArray &json)
{
    std::vector<Mount> mounts;
    if (json.trimmed().isEmpty())
        return mounts;
    const Result<QJsonObject> root = parseJsonObject("mounts", json);
    if (!root)
        return fail(root.error());
    const QJsonArray filesystems = root->value(QLatin1String("filesystems")).toArray();
    for (const QJsonValue &value : filesystems) {
        const QJsonObject filesystem = value.toObject();
        Mount mount;
        mount.source = filesystem.value(QLatin1String("source")).toString();
        mount.target = filesystem.value(QLatin1String("target")).toString();
        mount.type = filesystem.value(QLatin1String("fstype")).toString();
        mount.options = filesystem.value(QLatin1String("options")).toString();
        mount.size = sizeOf(filesystem.value(QLatin1String("size")));
        mount.available = sizeOf(filesystem.value(QLatin1String("avail")));
        if (mount.target.isEmpty())
            return brokenSection("mounts", QStringLiteral("file system has no mount point"), json);
        mounts.push_back(std::move(mount));
    }
    return mounts;
}

void addInodes(const QByteArray &table, std::vector<Mount> &mounts)
{
    for (const QByteArray &line : lines(table)) {
        const QByteArray row = line.trimmed();
        const QByteArray free = row.mid(row.indexOf(' ')).trimmed();
        const QString target = text(free.mid(free.indexOf(' ')).trimmed());
        for (Mount &mount : mounts) {
            if (mount.target != target)
                continue;
            mount.inodes = row.left(row.indexOf(' ')).toLongLong();
            mount.freeInodes = free.left(free.indexOf(' ')).toLongLong();
        }
    }
}

void addExtents(const QByteArray &table, std::vector<Mount> &mounts)
{
    for (const QByteArray &line : lines(table)) {
        const QStringList fields = text(line).split(u' ');
        for (Mount &mount : mounts) {
            if (mount.target == fields.value(2))
                mount.extent = fields[0].toUShort() * std::clamp(fields[1].toLongLong(), 0LL, 1LL << 44);
        }
    }
}

void addBootMounts(const QByteArray &list, std::vector<Mount> &mounts)
{
    const QByteArrayList entries = lines(list);
    for (Mount &mount : mounts) {
        const QByteArray unit = mount.target.mid(1).toUtf8().replace('-', "\\x2d").replace('/', '-');
        mount.needsFstab =
            !entries.contains("container") && !entries.contains("/etc/systemd/system/" + unit + ".mount");
    }
}

void addMountPoints(const std::vector<Mount> &mounts, std::vector<BlockDevice> &devices)
{
    for (const Mount &mount : mounts) {
        for (BlockDevice &device : devices) {
            const bool isSource = device.path == mount.source || device.links.contains(mount.source);
            if (isSource && !device.mountPoints.contains(mount.target))
                device.mountPoints.append(mount.target);
        }
    }
}

} // namespace howdah
