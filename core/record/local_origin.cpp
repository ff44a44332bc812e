#include "core/record/local_origin.h"

#include "core/base/whole_file.h"
#include "core/project/file/project_file.h"
#include "core/record/project_settings.h"
#include "core/record/shared_project.h"
#include "core/secrets/private_file.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QStandardPaths>
#include <QSysInfo>

namespace howdah {

namespace {

QString localClustersFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/howdah/clusters");
}

QString revisionsFile(const QString &projectId)
{
    return QStringLiteral("%1/%2.revisions").arg(localClustersFolder(), projectId);
}

/// Project file → revision id.
QJsonObject rememberedRevisions(const QString &projectId)
{
    QFile file(revisionsFile(projectId));
    const QByteArray text = file.open(QIODevice::ReadOnly) ? readWholeFile(file).value_or(QByteArray()) : QByteArray();
    return QJsonDocument::fromJson(text).object();
}

QString ownAuthor()
{
    const QByteArray home =
        QSysInfo::machineUniqueId() + ' ' + QSysInfo::machineHostName().toUtf8() + ' ' + localClustersFolder().toUtf8();
    return QString::fromLatin1(QCryptographicHash::hash(home, QCryptographicHash::Sha256).toHex().left(16));
}

bool isInGitCheckout(const QFileInfo &file)
{
    for (QString folder = file.path(); !folder.isEmpty(); folder = folder.section(QLatin1Char('/'), 0, -2)) {
        if (QFileInfo::exists(folder + QStringLiteral("/.git")))
            return true;
    }
    return false;
}

/// Only for subcommands that run no program from the repository's configuration. Empty if git is missing or fails.
QByteArray gitOutput(const QFileInfo &file, const QStringList &arguments, const QByteArray &input = {})
{
    QProcess git;
    git.start(QStringLiteral("git"),
              QStringList{QStringLiteral("--literal-pathspecs"), QStringLiteral("-c"),
                          QStringLiteral("protocol.allow=never"), QStringLiteral("-C"), file.path()}
                  + arguments);
    if (!git.waitForStarted())
        return {};
    git.write(input);
    git.closeWriteChannel();
    if (git.waitForFinished(10'000))
        return git.readAllStandardOutput();
    git.kill();
    git.waitForFinished();
    return {};
}

/// Newest first.
QByteArrayList committedVersions(const QFileInfo &file)
{
    const QByteArray commits = gitOutput(file, {QStringLiteral("rev-list"), QStringLiteral("--max-count=50"),
                                                QStringLiteral("HEAD"), QStringLiteral("--"), file.fileName()});
    if (commits.isEmpty())
        return {};
    const QByteArray names = QByteArray(commits).replace('\n', QByteArray(":./" + file.fileName().toUtf8() + '\n'));
    const QByteArray output = gitOutput(file, {QStringLiteral("cat-file"), QStringLiteral("--batch")}, names);
    QByteArrayList versions;
    // "ID blob SIZE", the content and an empty line; or "NAME missing".
    for (qsizetype start = 0, end = 0; (end = output.indexOf('\n', start)) >= 0;) {
        const QByteArrayList header = output.mid(start, end - start).split(' ');
        const qsizetype size = header.value(1) == "blob" ? header.value(2).toInt() : 0;
        if (size > 0)
            versions << output.mid(end + 1, size);
        start = end + 1 + (size > 0 ? size + 1 : 0);
    }
    return versions;
}

QString digestOfVersion(const Result<Project> &project)
{
    return project ? digestOf(settingsOf(sharedProject(*project))) : QString();
}

} // namespace

ProjectOrigin originOf(const QString &projectId, const QString &file)
{
    ProjectOrigin origin{QFileInfo(file).canonicalFilePath(), ownAuthor()};
    if (origin.file.isEmpty())
        return origin;
    origin.seenRevision = rememberedRevisions(projectId).value(origin.file).toString();
    const QFileInfo saved(origin.file);
    if (!isInGitCheckout(saved))
        return origin;
    for (const QByteArray &version : committedVersions(saved)) {
        origin.versions << digestOfVersion(parseProject(version, file));
        // An earlier release deployed a format 1 file with other defaults.
        if (const QString former = digestOfVersion(parseDeployedProject(version, file));
            former != origin.versions.last())
            origin.versions << former;
    }
    // A pipeline's shallow clone has no history to show, and its computer differs from run to run.
    if (!origin.versions.isEmpty() && origin.versions.first() == digestOfVersion(loadProject(origin.file))
        && gitOutput(saved, {QStringLiteral("rev-parse"), QStringLiteral("--is-shallow-repository")}) == "true\n")
        origin.author = QStringLiteral("pipeline");
    return origin;
}

bool remembersRevision(const QString &projectId)
{
    return !rememberedRevisions(projectId).isEmpty();
}

void rememberRevision(const QString &projectId, const QString &file, const QString &revisionId)
{
    const QString path = QFileInfo(file).canonicalFilePath();
    if (path.isEmpty() || revisionId.isEmpty())
        return;
    QJsonObject revisions = rememberedRevisions(projectId);
    for (const QString &other : revisions.keys()) {
        if (!QFileInfo::exists(other))
            revisions.remove(other);
    }
    revisions.insert(path, revisionId);
    QDir().mkpath(localClustersFolder());
    static_cast<void>(writePrivateFile(revisionsFile(projectId), QJsonDocument(revisions).toJson()));
}

QString pulledFilesFolder(const QString &projectId)
{
    return QStringLiteral("%1/%2.files").arg(localClustersFolder(), projectId);
}

} // namespace howdah
