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

ConfiguredRepository configuredRepository(const FileFact &file, const QString &stanza, int number)
{
    // The package brings a file, too, with a repository that nobody uses.
    if (!file.content || !file.content->reveal().contains("\n[" + stanza.toUtf8() + ']'))
        return {};
    const QMap<QByteArray, QString> settings = settingsIn(file.content->reveal());
    const auto option = [&](const char *name) {
        return settings.value("repo" + QByteArray::number(number) + '-' + name);
    };
    if (number != 1 && option("path").isEmpty())
        return {};
    ConfiguredRepository repository;
    const QString type = option("type");
    repository.type = type == QLatin1String("s3")      ? RepositoryType::S3
                      : type == QLatin1String("azure") ? RepositoryType::Azure
                      : type == QLatin1String("sftp")  ? RepositoryType::Sftp
                      : option("host-type") == u"tls"  ? RepositoryType::Host
                                                       : RepositoryType::Posix;
    repository.host.address = option("host");
    repository.path = option("path");
    repository.s3.bucket = option("s3-bucket");
    repository.s3.endpoint = option("s3-endpoint");
    repository.azure.account = option("azure-account");
    repository.azure.container = option("azure-container");
    repository.azure.endpoint = option("azure-endpoint");
    repository.sftp.host = option("sftp-host");
    repository.sftp.port = option("sftp-host-port").toInt();
    repository.retainDays = option("retention-full-type") == u"time" ? option("retention-full").toInt() : 0;
    repository.retainDifferential = option("retention-diff").toInt();
    repository.passphrase = option("cipher-pass");
    return repository;
}

QJsonObject stanzaOf(const Project &project, const HostFacts &facts, int number)
{
    const FileFact &file = facts.file(QLatin1String(ClusterPaths::pgbackrestConfig));
    const std::optional<QJsonArray> &info = facts.backupInfoOf(number);
    if (!info || !configuredRepository(file, project.cluster, number).isPlaceOf(repositoryOf(project, number)))
        return {};
    for (const QJsonValue stanza : *info) {
        if (stanza[QLatin1String("name")].toString() == project.cluster)
            return stanza.toObject();
    }
    return {};
}

} // namespace howdah
