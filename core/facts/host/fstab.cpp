#include "core/facts/host/fstab.h"

#include <QDir>

namespace howdah {

QByteArray fstabTarget(const QByteArray &line)
{
    const QByteArrayList fields = line.simplified().split(' ');
    return fields.size() < 2 || fields[0].startsWith('#') ? QByteArray() : fields[1];
}

const Mount *mountOf(const QString &path, const HostFacts &facts)
{
    const Mount *best = nullptr;
    for (const Mount &mount : facts.mounts) {
        const bool contains = path == mount.target || mount.target == QLatin1String("/")
                              || path.startsWith(mount.target + QLatin1Char('/'));
        if (contains && (best == nullptr || mount.target.size() > best->target.size()))
            best = &mount;
    }
    return best;
}

QString fstabSource(const QString &mountPoint, const HostFacts &facts)
{
    for (const QByteArray &line :
         facts.file(QStringLiteral("/etc/fstab")).content.value_or(Secret()).reveal().split('\n')) {
        if (QDir::cleanPath(QString::fromUtf8(fstabTarget(line).replace("\\040", " "))) == mountPoint)
            return QString::fromUtf8(line.simplified()).section(u' ', 0, 0);
    }
    return {};
}

bool isUnmountedAbove(const QString &mountPoint, const QString &path, const HostFacts &facts)
{
    return mountPoint.size() > 1 && (path + QLatin1Char('/')).startsWith(mountPoint + QLatin1Char('/'))
           && !facts.mounts.empty() && facts.mountAt(mountPoint) == nullptr;
}

QString unmountedFstabEntry(const QString &path, const HostFacts &facts)
{
    const FileFact &fstab = facts.file(QStringLiteral("/etc/fstab"));
    const QByteArrayList lines = fstab.content ? fstab.content->reveal().split('\n') : QByteArrayList();
    for (const QByteArray &line : lines) {
        QString target = QDir::cleanPath(QString::fromUtf8(fstabTarget(line).replace("\\040", " ")));
        if (isUnmountedAbove(target, path, facts))
            return target;
    }
    return {};
}

} // namespace howdah
