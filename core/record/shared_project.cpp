#include "core/record/shared_project.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace howdah {

bool isPlaceholder(const QString &path)
{
    static const QRegularExpression placeholder(QStringLiteral(R"(\Alocal file( [0-9a-f]{12})?\z)"));
    return placeholder.match(path).hasMatch();
}

Project sharedProject(Project project, const FileContents &contents)
{
    project.ssh = {};
    for (Host &host : project.hosts)
        host.ssh = {};
    project.disks.allowWipe.clear();
    project.postgres.stopOtherServers.clear();
    for (const LocalFile &file : localFilesOf(project)) {
        if (file.path->isEmpty() || isPlaceholder(*file.path))
            continue;
        *file.path = QStringLiteral("local file");
        if (const QByteArray content = contents.value(file.key).trimmed(); !content.isEmpty()) {
            const QByteArray checksum = QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex();
            *file.path += QLatin1Char(' ') + QString::fromLatin1(checksum.left(12));
        }
    }
    return project;
}

} // namespace howdah
