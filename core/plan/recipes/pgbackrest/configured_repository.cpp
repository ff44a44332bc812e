#include "core/plan/recipes/pgbackrest/configured_repository.h"

#include "core/plan/context.h"

namespace howdah {

namespace {

QMap<QByteArray, QString> settingsIn(const QByteArray &text)
{
    QMap<QByteArray, QString> settings;
    for (const QByteArray &line : text.split('\n')) {
        const qsizetype equals = line.indexOf('=');
        if (equals > 0)
            settings.insert(line.left(equals).trimmed(), QString::fromUtf8(line.mid(equals + 1).trimmed()));
    }
    return settings;
}

} // namespace

bool ConfiguredRepository::isPlaceOf(const BackupSettings &backup) const
{
    return type == backup.type && path == backup.path
           && (type != RepositoryType::S3 || (bucket == backup.s3.bucket && endpoint == backup.s3.endpoint));
}

ConfiguredRepository configuredRepository(const FileFact &file, const QString &stanza)
{
    // The package brings a file, too, with a repository that nobody uses.
    if (!file.content || !file.content->reveal().contains("\n[" + stanza.toUtf8() + ']'))
        return {};
    const QMap<QByteArray, QString> settings = settingsIn(file.content->reveal());
    ConfiguredRepository repository;
    repository.type = settings.value("repo1-type") == QLatin1String("s3") ? RepositoryType::S3 : RepositoryType::Posix;
    repository.path = settings.value("repo1-path");
    repository.bucket = settings.value("repo1-s3-bucket");
    repository.endpoint = settings.value("repo1-s3-endpoint");
    repository.passphrase = settings.value("repo1-cipher-pass");
    return repository;
}

QJsonObject stanzaOf(const Project &project, const HostFacts &facts)
{
    const FileFact &file = facts.file(QLatin1String(ClusterPaths::pgbackrestConfig));
    if (!facts.backupInfo || !configuredRepository(file, project.cluster).isPlaceOf(project.backup))
        return {};
    for (const QJsonValue stanza : *facts.backupInfo) {
        if (stanza[QLatin1String("name")].toString() == project.cluster)
            return stanza.toObject();
    }
    return {};
}

} // namespace howdah
