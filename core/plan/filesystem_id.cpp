#include "core/plan/filesystem_id.h"

#include "core/facts/host/fstab.h"

#include <QUuid>

#include <algorithm>

namespace howdah {

namespace {

class FilesystemSeries {
public:
    FilesystemSeries(const Project &project, const Host &host, const QString &mountPoint)
        : first_(QUuid::createUuidV5(QUuid(project.id), host.name + u' ' + mountPoint).toString(QUuid::WithoutBraces))
    {}

    /// -1 for another file system.
    [[nodiscard]] int generationOf(const QString &uuid) const
    {
        return uuid.startsWith(first_.chopped(digits), Qt::CaseInsensitive)
                   ? (counterOf(uuid) - counterOf(first_)) & mask
                   : -1;
    }

    [[nodiscard]] int latestOn(const HostFacts &facts) const
    {
        int latest = 0;
        for (const BlockDevice &device : facts.devices)
            latest = std::max(latest, generationOf(device.uuid));
        return latest;
    }

    [[nodiscard]] QString uuidOf(int generation) const
    {
        return first_.chopped(digits)
               + QString::number((counterOf(first_) + generation) & mask, 16).rightJustified(digits, u'0');
    }

private:
    static constexpr int digits = 4;
    static constexpr int mask = 0xffff;
    static int counterOf(const QString &uuid) { return uuid.right(digits).toInt(nullptr, 16); }

    QString first_;
};

} // namespace

QString filesystemUuid(const Project &project, const Host &host, const QString &mountPoint, const HostFacts &facts)
{
    const FilesystemSeries series(project, host, mountPoint);
    const Mount *mount = facts.mountAt(mountPoint);
    const BlockDevice *mounted = mount == nullptr ? nullptr : facts.device(mount->source);
    for (const QString &uuid :
         {mounted == nullptr ? QString() : mounted->uuid, fstabSource(mountPoint, facts).section(u'=', 1)}) {
        if (const int generation = series.generationOf(uuid); generation >= 0)
            return series.uuidOf(generation);
    }
    const BlockDevice *named = facts.device(host.devices.value(mountPoint));
    const int generation = named == nullptr ? -1 : series.generationOf(named->uuid);
    return series.uuidOf(generation >= 0 ? generation : series.latestOn(facts));
}

bool isFilesystemAmbiguous(const Project &project, const Host &host, const QString &mountPoint, const HostFacts &facts)
{
    const FilesystemSeries series(project, host, mountPoint);
    const QString name = host.devices.value(mountPoint);
    const BlockDevice *named = facts.device(name);
    return facts.mountAt(mountPoint) == nullptr && fstabSource(mountPoint, facts).isEmpty()
           && (named == nullptr || named->path == name)
           && std::ranges::count_if(facts.devices, [&](const BlockDevice &device) {
                  return series.generationOf(device.uuid) >= 0;
              }) > 1;
}

QString nextFilesystemUuid(const Project &project, const Host &host, const QString &mountPoint, const HostFacts &facts,
                           const BlockDevice &device)
{
    const FilesystemSeries series(project, host, mountPoint);
    const int own = series.generationOf(device.uuid);
    return series.uuidOf(
        own > series.generationOf(filesystemUuid(project, host, mountPoint, facts)) ? own : series.latestOn(facts) + 1);
}

} // namespace howdah
