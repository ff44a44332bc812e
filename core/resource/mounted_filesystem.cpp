#include "core/resource/mounted_filesystem.h"

#include "core/base/amount.h"
#include "core/facts/host/fstab.h"
#include "core/resource/directory.h"
#include "core/resource/files.h"
#include "core/resource/resource_text.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

QString sizeOf(const BlockDevice &device)
{
    return dataSizeText(device.size, 2);
}

QString contentOf(const BlockDevice &device)
{
    QStringList parts;
    if (!device.signature.isEmpty())
        parts << device.signature
                     + (device.label.isEmpty() ? QString()
                                               : QLatin1Char(' ') + ResourceText::tr("“%1”").arg(device.label));
    if (!device.children.isEmpty())
        parts << ResourceText::tr("contains %1").arg(device.children.join(QStringLiteral(", ")));
    if (!device.mountPoints.isEmpty())
        parts << ResourceText::tr("mounted at %1").arg(device.mountPoints.join(QStringLiteral(", ")));
    return parts.join(QStringLiteral("; "));
}

Blocked refuse(const char *code, QString what, QString hint)
{
    return Blocked{refusal(code, std::move(what), std::move(hint))};
}

QByteArray withFstabLine(const QByteArray &fstab, const QByteArray &mountPoint, const QByteArray &line)
{
    QByteArrayList kept;
    for (const QByteArray &existing : fstab.split('\n')) {
        if (fstabTarget(existing) != mountPoint)
            kept.append(existing);
    }
    QByteArray text = kept.join('\n');
    if (!text.isEmpty() && !text.endsWith('\n'))
        text += '\n';
    return text + line + '\n';
}

/// Is this the one line for the mount point?
bool hasFstabLine(const QByteArray &fstab, const QByteArray &mountPoint, const QByteArray &line)
{
    const QByteArrayList lines = fstab.split('\n');
    return lines.contains(line) && std::count_if(lines.begin(), lines.end(), [&](const QByteArray &existing) {
                                       return fstabTarget(existing) == mountPoint;
                                   }) == 1;
}

/// What of the device and of everything on it is mounted: formatting it would pull the ground from under them.
QStringList mountedOn(const HostFacts &facts, const BlockDevice &device)
{
    QStringList mounted = device.mountPoints;
    for (const QString &child : device.children) {
        const BlockDevice *below = facts.device(child);
        if (below != nullptr && below != &device)
            mounted += mountedOn(facts, *below);
    }
    return mounted;
}

bool isOurs(const MountedFilesystem &wanted, const BlockDevice &device)
{
    return device.signature == wanted.type && device.uuid.compare(wanted.uuid, Qt::CaseInsensitive) == 0;
}

/// A reboot can give a kernel name such as /dev/nvme1n1 to another device, so the filesystem's UUID takes precedence over it. A stable name
/// that leads to another device is the project's choice.
const BlockDevice *deviceFor(const MountedFilesystem &wanted, const HostFacts &facts)
{
    const BlockDevice *named = facts.device(wanted.device);
    if (named != nullptr && named->path != wanted.device)
        return named;
    const Mount *mount = facts.mountAt(wanted.mountPoint);
    for (const BlockDevice *device : {mount != nullptr ? facts.device(mount->source) : nullptr, named}) {
        if (device != nullptr && isOurs(wanted, *device))
            return device;
    }
    const auto ours = std::find_if(facts.devices.begin(), facts.devices.end(),
                                   [&](const BlockDevice &device) { return isOurs(wanted, device); });
    return ours == facts.devices.end() ? named : &*ours;
}

/// The plan may reboot the host before it formats the device.
QString stablePathOf(const BlockDevice &device)
{
    const QString link = QStringLiteral("/dev/disk/by-id/") + device.stableId;
    return device.links.contains(link) ? link : device.path;
}

QString blankDevicesOf(const HostFacts &facts)
{
    QStringList known;
    for (const BlockDevice &other : facts.devices) {
        if (other.isBlank() && !other.readOnly)
            known << QStringLiteral("%1 (%2)").arg(other.path, sizeOf(other));
    }
    return known.isEmpty() ? ResourceText::tr("this host has no blank device")
                           : ResourceText::tr("blank devices on this host: %1").arg(known.join(QStringLiteral(", ")));
}

Blocked missingDevice(const MountedFilesystem &wanted, const HostFacts &facts)
{
    return refuse(
        "disk-missing",
        ResourceText::tr("%1 has no block device %2 to mount at %3").arg(facts.host, wanted.device, wanted.mountPoint),
        blankDevicesOf(facts));
}

/// Why nothing of ours can be mounted at the place, whatever the device is.
std::optional<Blocked> refusedPlace(const MountedFilesystem &wanted, const HostFacts &facts, const BlockDevice &device)
{
    if (const Mount *mounted = facts.mountAt(wanted.mountPoint); mounted != nullptr) {
        const BlockDevice *other = facts.device(mounted->source);
        if (other == nullptr || other->path != device.path)
            return refuse("disk-in-use",
                          ResourceText::tr("mount point %1 on %2 is in use: %3 is mounted there instead of %4")
                              .arg(wanted.mountPoint, facts.host, mounted->source, device.path),
                          ResourceText::tr("choose another mount point, or set disks.mode to ownership"));
        if (!isOurs(wanted, device))
            return refuse("disk-has-data",
                          ResourceText::tr("%1 on %2 is already mounted at %3 with a file system that Howdah did not "
                                           "create for a host of this name (%4)")
                              .arg(device.path, facts.host, wanted.mountPoint, contentOf(device)),
                          ResourceText::tr("if you have renamed the host, restore its name; otherwise, to use the "
                                           "existing file system, set disks.mode to ownership"));
        return std::nullopt;
    }
    const FileFact &below = facts.file(wanted.mountPoint);
    if (below.kind == FileKind::Directory && !below.empty)
        return refuse("path-conflict",
                      ResourceText::tr("%1 on %2 is not empty: mounting a file system there would hide its contents")
                          .arg(wanted.mountPoint, facts.host),
                      ResourceText::tr("move the contents elsewhere, or choose another mount point"));
    if (below.kind != FileKind::Absent && below.kind != FileKind::Directory)
        return refuse("path-conflict",
                      ResourceText::tr("cannot mount at %1 on %2: not a directory").arg(wanted.mountPoint, facts.host),
                      ResourceText::tr("move the file aside, or choose another mount point"));
    return std::nullopt;
}

/// Why the device must not be formatted.
std::optional<Blocked> refusedDevice(const MountedFilesystem &wanted, const HostFacts &facts, const BlockDevice &device)
{
    if (device.readOnly)
        return refuse("disk-read-only", ResourceText::tr("%1 on %2 is read-only").arg(device.path, facts.host),
                      ResourceText::tr("choose another device"));
    if (device.signature == QLatin1String("unreadable"))
        return refuse(
            "host-unreadable",
            ResourceText::tr("could not read %1 on %2, so its contents are unknown").arg(device.path, facts.host),
            ResourceText::tr("check the host's kernel log (dmesg), or choose another device"));
    if (const QStringList inUse = mountedOn(facts, device); !inUse.isEmpty())
        return refuse("disk-in-use",
                      ResourceText::tr("cannot format %1 on %2: the device is in use (mounted at %3)")
                          .arg(device.path, facts.host, inUse.join(QStringLiteral(", "))),
                      ResourceText::tr("choose another device, or unmount it first"));
    if (!device.isBlank() && !wanted.mayWipe)
        return refuse("disk-has-data",
                      ResourceText::tr("cannot format %1 on %2: the device is not blank (%3, %4)")
                          .arg(device.path, facts.host, contentOf(device), sizeOf(device)),
                      ResourceText::tr("choose another device, or, if its data can be destroyed, allow wiping it in "
                                       "the project: disks: {allow_wipe: [{host: %1, device: %2}]}")
                          .arg(facts.host, device.stableId));
    return std::nullopt;
}

Loss lossOf(const BlockDevice &device, const HostFacts &facts)
{
    // With its UUID in the words, an agreement is to this device, whatever bears its name after a reboot.
    const QString identity = device.uuid.isEmpty() ? QString() : QStringLiteral("UUID %1, ").arg(device.uuid);
    Loss loss{ResourceText::tr("all data on device %1 of %2 (%3, %4%5)")
                  .arg(device.path, facts.host, contentOf(device), identity, sizeOf(device)),
              {}};
    const auto add = [&](const QString &name, const QString &value) {
        if (!value.isEmpty())
            loss.facts << name + QLatin1Char(' ') + value;
    };
    add(ResourceText::tr("model"), device.model);
    add(ResourceText::tr("serial number"), device.serial);
    add(ResourceText::tr("listed in allow_wipe as"), device.stableId);
    loss.facts << device.inside;
    return loss;
}

void addFormat(Change &change, const MountedFilesystem &wanted, const HostFacts &facts, const BlockDevice &device)
{
    const bool blank = device.isBlank();
    if (!blank)
        change.losses.push_back(lossOf(device, facts));
    const QString shown =
        blank ? ResourceText::tr("mkfs.%1 (UUID %2) %3, after rechecking that the device is blank")
              : ResourceText::tr("wipefs -a %3\nmkfs.%1 (UUID %2) %3, after rechecking that the device is not in use");
    change.commands.push_back(
        Command::script(hostScript("format_device.sh"),
                        {stablePathOf(device), wanted.type, wanted.uuid,
                         blank ? QStringLiteral("blank") : device.signature, device.uuid, device.serial})
            .within(600s)
            .shownAs(shown.arg(wanted.type, wanted.uuid, device.path)));
}

/// /etc/fstab with the filesystem's line.
ManagedFile fstabFor(const MountedFilesystem &wanted, const HostFacts &facts)
{
    const FileFact &fstab = facts.file(QStringLiteral("/etc/fstab"));
    const QByteArray text = fstab.content ? fstab.content->reveal() : QByteArray();
    const QByteArray mountPoint = wanted.mountPoint.toUtf8();
    // After the timeout nothing mounts the disk or starts Patroni. With nofail, logins do not wait for it.
    const QByteArray line = QStringLiteral("UUID=%1 %2 %3 noatime,nofail,x-systemd.device-timeout=30min 0 %4")
                                .arg(wanted.uuid, wanted.mountPoint, wanted.type,
                                     wanted.type == QLatin1String("ext4") ? QStringLiteral("2") : QStringLiteral("0"))
                                .toUtf8();
    return {QStringLiteral("/etc/fstab"),
            Secret(hasFstabLine(text, mountPoint, line) ? text : withFstabLine(text, mountPoint, line)),
            QStringLiteral("root"), QStringLiteral("root"), fstab.kind == FileKind::File ? fstab.mode : 0644};
}

void addFstabLine(Change &change, const MountedFilesystem &wanted, const HostFacts &facts)
{
    const ManagedFile fstab = fstabFor(wanted, facts);
    if (facts.file(fstab.path).content == fstab.content)
        return;
    if (const Check checked = Files{{fstab}}.check(facts); const auto *fileChange = std::get_if<Change>(&checked)) {
        change.diffs = fileChange->diffs;
        change.commands.insert(change.commands.end(), fileChange->commands.begin(), fileChange->commands.end());
    }
}

} // namespace

Check MountedFilesystem::check(const HostFacts &facts) const
{
    const BlockDevice *found = deviceFor(*this, facts);
    if (found == nullptr)
        return missingDevice(*this, facts);
    if (const std::optional<Blocked> refused = refusedPlace(*this, facts, *found))
        return *refused;
    const FileFact &fstab = facts.file(QStringLiteral("/etc/fstab"));
    if (fstab.kind != FileKind::Absent && !fstab.content)
        return refuse(
            "path-conflict",
            ResourceText::tr("cannot add an entry to /etc/fstab on %1: not a readable regular file").arg(facts.host),
            ResourceText::tr("make /etc/fstab a regular file, or mount %1 manually and set disks.mode to ownership")
                .arg(mountPoint));

    Change change;
    const bool formatted = isOurs(*this, *found);
    if (!formatted) {
        if (const std::optional<Blocked> refused = refusedDevice(*this, facts, *found))
            return *refused;
        addFormat(change, *this, facts, *found);
    }
    addFstabLine(change, *this, facts);
    const bool mounted = facts.mountAt(mountPoint) != nullptr;
    if (!mounted)
        change.commands.push_back(
            Command::script(hostScript("mount_filesystem.sh"), {mountPoint, owner, type, uuid})
                .shownAs(QStringLiteral("systemctl daemon-reload\nmount %1\ninstall -d -o %2 -g %2 -m 0755 %1")
                             .arg(mountPoint, owner)));

    const Check directory = Directory{mountPoint, owner, owner, 0755}.check(facts);
    if (change.commands.empty())
        return directory;
    if (const auto *ownership = std::get_if<Change>(&directory); ownership != nullptr && mounted)
        change.commands.insert(change.commands.end(), ownership->commands.begin(), ownership->commands.end());
    change.summary = mounted     ? ResourceText::tr("Mount %1 at %2 on boot").arg(found->path, mountPoint)
                     : formatted ? ResourceText::tr("Mount %1 at %2").arg(found->path, mountPoint)
                                 : ResourceText::tr("Format %1 (%2) as %3 and mount it at %4")
                                       .arg(found->path, sizeOf(*found), type, mountPoint);
    return change;
}

Check MountedFilesystem::checkFormat(const HostFacts &facts) const
{
    const BlockDevice *found = facts.device(device);
    if (found == nullptr)
        return missingDevice(*this, facts);
    if (isOurs(*this, *found))
        return Unchanged{QStringLiteral("%1 is formatted").arg(found->path)};
    if (const std::optional<Blocked> refused = refusedDevice(*this, facts, *found))
        return *refused;
    Change change;
    change.summary = ResourceText::tr("Format %1 (%2) as %3").arg(found->path, sizeOf(*found), type);
    addFormat(change, *this, facts, *found);
    return change;
}

const BlockDevice *MountedFilesystem::deviceToFormat(const HostFacts &facts) const
{
    const BlockDevice *found = deviceFor(*this, facts);
    return found != nullptr && !isOurs(*this, *found) && std::holds_alternative<Change>(check(facts)) ? found : nullptr;
}

void MountedFilesystem::addToFstab(HostFacts &facts) const
{
    const ManagedFile fstab = fstabFor(*this, facts);
    FileFact &file = facts.files[fstab.path];
    file.kind = FileKind::File;
    file.content = fstab.content;
    file.owner = fstab.owner;
    file.group = fstab.group;
    file.mode = fstab.mode;
}

} // namespace howdah
