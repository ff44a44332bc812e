#include "ui/wizard/disks/disk_purpose.h"

#include "ui/wizard/disks/mount_model.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::ui {

namespace {

/// Whether `mountPoint` is the innermost of the project's mount points that contains the path.
bool isOnMountPoint(const Project &project, const QString &path, const QString &mountPoint)
{
    const auto contains = [&](const QString &point) {
        return path == point || path.startsWith(point + QLatin1Char('/'));
    };
    return !path.isEmpty() && contains(mountPoint)
           && std::ranges::none_of(project.disks.mountPoints, [&](const QString &other) {
                  return other.size() > mountPoint.size() && contains(other);
              });
}

/// Each parent directory of the project, with its purpose.
template <typename AnyProject> auto parentDirectories(AnyProject &project)
{
    std::vector parents{std::pair(DiskPurpose::Data, &project.postgres.dataParent),
                        std::pair(DiskPurpose::Wal, &project.postgres.walParent)};
    for (auto &tablespace : project.postgres.tablespaces)
        parents.emplace_back(DiskPurpose::Tablespace, &tablespace.parent);
    parents.emplace_back(DiskPurpose::Temp, &project.postgres.tempParent);
    parents.emplace_back(DiskPurpose::Etcd, &project.etcd.dataParent);
    return parents;
}

QString tablespaceNameFor(const Project &project, const QString &mountPoint)
{
    static const QRegularExpression invalid(QStringLiteral("[^a-z0-9_]"));
    static const QRegularExpression validStart(QStringLiteral(R"(\A(?!pg_|howdah_)[a-z])"));
    QString base = mountPoint.section(QLatin1Char('/'), -1).toLower().replace(invalid, QStringLiteral("_")).left(50);
    if (!validStart.match(base).hasMatch())
        base.prepend(QStringLiteral("ts_"));
    const std::vector<Tablespace> &all = project.postgres.tablespaces;
    QString name = base;
    for (int number = 2; std::ranges::find(all, name, &Tablespace::name) != all.end(); ++number)
        name = QStringLiteral("%1_%2").arg(base).arg(number);
    return name;
}

} // namespace

QString purposeName(DiskPurpose purpose)
{
    switch (purpose) {
    case DiskPurpose::Data: return MountModel::tr("data");
    case DiskPurpose::Wal: return QStringLiteral("WAL");
    case DiskPurpose::Tablespace: return MountModel::tr("tablespace");
    case DiskPurpose::Temp: return MountModel::tr("temporary files");
    case DiskPurpose::Etcd: return QStringLiteral("etcd");
    case DiskPurpose::None: break;
    }
    return MountModel::tr("other use");
}

std::vector<DiskPurpose> purposesOf(const Project &project, const QString &mountPoint)
{
    std::vector<DiskPurpose> purposes;
    for (const auto &[purpose, path] : parentDirectories(project)) {
        if (isOnMountPoint(project, *path, mountPoint) && (purposes.empty() || purposes.back() != purpose))
            purposes.push_back(purpose);
    }
    return purposes;
}

QString purposesText(const Project &project, const QString &mountPoint)
{
    QStringList texts;
    for (const DiskPurpose purpose : purposesOf(project, mountPoint)) {
        if (purpose != DiskPurpose::Tablespace)
            texts << purposeName(purpose);
    }
    for (const Tablespace &tablespace : project.postgres.tablespaces) {
        if (isOnMountPoint(project, tablespace.parent, mountPoint))
            texts << MountModel::tr("tablespace %1").arg(tablespace.name);
    }
    if (project.backup.type == RepositoryType::Posix && isOnMountPoint(project, project.backup.path, mountPoint))
        texts << MountModel::tr("backups");
    return texts.isEmpty() ? purposeName(DiskPurpose::None) : texts.join(QStringLiteral(", "));
}

int tablespaceOn(const Project &project, const QString &mountPoint)
{
    const std::vector<Tablespace> &all = project.postgres.tablespaces;
    const auto found = std::ranges::find_if(
        all, [&](const Tablespace &tablespace) { return isOnMountPoint(project, tablespace.parent, mountPoint); });
    return found == all.end() ? -1 : static_cast<int>(found - all.begin());
}

void setPurpose(Project &project, const QString &mountPoint, DiskPurpose purpose)
{
    if (purpose != DiskPurpose::Tablespace)
        std::erase_if(project.postgres.tablespaces, [&](const Tablespace &tablespace) {
            return isOnMountPoint(project, tablespace.parent, mountPoint);
        });
    else if (tablespaceOn(project, mountPoint) < 0)
        project.postgres.tablespaces.push_back({tablespaceNameFor(project, mountPoint), mountPoint});
    for (const auto &[own, path] : parentDirectories(project)) {
        const bool isHere = isOnMountPoint(project, *path, mountPoint);
        if (own != DiskPurpose::Tablespace && isHere != (own == purpose))
            *path = isHere ? QString() : mountPoint;
    }
}

void movePurposes(Project &project, const QString &from, const QString &to)
{
    for (const auto &parent : parentDirectories(project)) {
        if (isOnMountPoint(project, *parent.second, from))
            *parent.second = to + parent.second->mid(from.size());
    }
}

} // namespace howdah::ui
