#include "core/project/target/earlier_repository.h"

#include "core/base/moment.h"
#include "core/project/rules/rules.h"
#include "core/project/target/recovery_target.h"
#include "core/project/tls_names.h"

#include <QCoreApplication>
#include <QDir>
#include <QUrl>

namespace howdah {

namespace {

struct EarlierText {
    Q_DECLARE_TR_FUNCTIONS(howdah::EarlierText)
};

QDateTime timeOfEarlier(const EarlierRepository &earlier)
{
    return targetTime(parseRecoveryTarget(TargetKind::Time, earlier.time).value_or(RecoveryTarget()));
}

} // namespace

std::optional<Error> refusalOfEarlier(const Repository &repository, const EarlierRepository &earlier)
{
    if (!earlier.path.isEmpty() && earlier.path != u"/" && !rules::isPlainPath(earlier.path))
        return refusal("invalid-setting", EarlierText::tr("\"%1\" is not a valid repository path").arg(earlier.path),
                       EarlierText::tr("Specify the absolute path that the repository had, such as /pgbackrest."));
    if (earlier.time.isEmpty())
        return std::nullopt;
    if (const Result<RecoveryTarget> time = parseRecoveryTarget(TargetKind::Time, earlier.time); !time)
        return time.error();
    if (!usesHttps(repository))
        return refusal("unsupported-request",
                       EarlierText::tr("repository %1 cannot be read as of an earlier time").arg(repository.number),
                       EarlierText::tr("Only S3 and Azure keep the versions of deleted objects."));
    return std::nullopt;
}

bool hasNewPath(const Repository &repository, const EarlierRepository &earlier)
{
    Repository former = repository;
    former.path = earlier.path;
    return !earlier.path.isEmpty() && !isSameLocation(former, repository);
}

QString formerCipherDirectory(const QString &cluster, int repository, const QString &path)
{
    const QString name = QString::fromLatin1(QUrl::toPercentEncoding(QDir::cleanPath(path)));
    return path.isEmpty() ? QString()
                          : tlsDirectory(cluster) + QStringLiteral("/former/repo")
                                + QString::number(std::max(repository, 1)) + name;
}

QString repositoryTargetTime(const EarlierRepository &earlier)
{
    return timeOfEarlier(earlier).toString(u"yyyy-MM-dd HH:mm:ss'+00'");
}

QString describe(const Repository &repository, const EarlierRepository &earlier)
{
    const QString path = earlier.path.isEmpty() ? repository.path : earlier.path;
    if (earlier.time.isEmpty())
        return EarlierText::tr("The backups are read from %1.").arg(path);
    return EarlierText::tr("The backups are read from %1 as it was at %2. WAL that was archived later is not restored.")
        .arg(path, momentText(timeOfEarlier(earlier)));
}

} // namespace howdah
