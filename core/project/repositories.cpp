#include "core/project/repositories.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace howdah {

namespace {

struct RepositoryText {
    Q_DECLARE_TR_FUNCTIONS(howdah::RepositoryText)
};

/// Lower-case parts that identify the store, without the path in it.
QStringList storeIdentity(const RepositorySettings &repository)
{
    switch (repository.type) {
    case RepositoryType::S3: return {repository.s3.bucket, repository.s3.endpoint.toLower()};
    case RepositoryType::Azure:
        return {repository.azure.account, repository.azure.container, repository.azure.endpoint.toLower()};
    case RepositoryType::Sftp: return {repository.sftp.host.toLower(), QString::number(repository.sftp.port)};
    case RepositoryType::Host: return {repository.host.address.toLower()};
    case RepositoryType::None:
    case RepositoryType::Posix: break;
    }
    return {};
}

} // namespace

Repository repositoryOf(const Project &project, int number)
{
    Repository repository{static_cast<const RepositorySettings &>(project.backup)};
    if (number == 2)
        repository = {project.backup.second, 2, QStringLiteral("backup.second"), QStringLiteral("backup2/"),
                      QStringLiteral("/etc/pgbackrest-repo2")};
    repository.stanza = project.cluster;
    if (const Host *host = project.findHost(repository.host.name);
        host != nullptr && repository.type == RepositoryType::Host)
        repository.host = {host->name, host->memberAddress(), project.backup.serverPort};
    return repository;
}

RepositorySettings onlyLocation(const RepositorySettings &repository)
{
    RepositorySettings location;
    location.type = repository.type;
    location.s3 = repository.type == RepositoryType::S3 ? repository.s3 : S3Settings();
    location.azure = repository.type == RepositoryType::Azure ? repository.azure : AzureSettings();
    location.sftp = repository.type == RepositoryType::Sftp ? repository.sftp : SftpSettings();
    location.host = repository.type == RepositoryType::Host ? repository.host : BackupHostSettings();
    location.path = repository.path;
    location.encrypt = repository.encrypt;
    return location;
}

QStringList backupTimers(const Project &project)
{
    QStringList timers;
    for (const Repository &repository : {repositoryOf(project, 1), repositoryOf(project, 2)}) {
        for (const auto &[type, schedule] : repository.schedules())
            timers << repository.timer(project.cluster, type);
    }
    return timers;
}

QString locationText(const RepositorySettings &repository)
{
    switch (repository.type) {
    case RepositoryType::S3:
        return RepositoryText::tr("S3 bucket %1 at %2").arg(repository.s3.bucket, repository.s3.endpoint);
    case RepositoryType::Azure:
        return RepositoryText::tr("Azure container %1 of account %2")
            .arg(repository.azure.container, repository.azure.account);
    case RepositoryType::Sftp:
        return QStringLiteral("SFTP %1@%2:%3").arg(repository.sftp.user, repository.sftp.host, repository.path);
    case RepositoryType::Host:
        return (repository.host.name.isEmpty() ? repository.host.address : repository.host.name) + u':'
               + repository.path;
    case RepositoryType::Posix: return repository.path;
    case RepositoryType::None: break;
    }
    return {};
}

QString locationId(const RepositorySettings &repository)
{
    return storeIdentity(repository).join(QLatin1Char(' ')) + QLatin1Char('/')
           + repository.path.split(QLatin1Char('/'), Qt::SkipEmptyParts).join(QLatin1Char('/'));
}

bool isSameLocation(const RepositorySettings &a, const RepositorySettings &b)
{
    return a.type == b.type && locationId(a) == locationId(b);
}

QString caFileOf(const RepositorySettings &repository)
{
    if (repository.type == RepositoryType::Azure)
        return repository.azure.caFile;
    return repository.type == RepositoryType::S3 ? repository.s3.caFile : QString();
}

StoreAddress storeAddress(const RepositorySettings &repository)
{
    const auto virtualHost = [](S3UriStyle style, const QString &name, const QString &endpoint) {
        return style == S3UriStyle::Host ? name + QLatin1Char('.') + endpoint : endpoint;
    };
    const S3Settings &s3 = repository.s3;
    const AzureSettings &azure = repository.azure;
    switch (repository.type) {
    case RepositoryType::S3: return {QStringLiteral("S3"), virtualHost(s3.uriStyle, s3.bucket, s3.endpoint), s3.port};
    case RepositoryType::Azure:
        return {QStringLiteral("Azure"), virtualHost(azure.uriStyle, azure.account, azure.endpoint), azure.port};
    case RepositoryType::Sftp: return {QStringLiteral("SFTP"), repository.sftp.host, repository.sftp.port};
    case RepositoryType::Host:
    case RepositoryType::None:
    case RepositoryType::Posix: break;
    }
    return {};
}

QStringList hostKeysOf(const SftpSettings &sftp)
{
    static const QRegularExpression key(QStringLiteral(
        R"((?:\A|[\s,])(ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521)) +(AAAA[A-Za-z0-9+/]{60,}={0,2})(?=\z|[\s,]))"));
    QStringList keys;
    for (auto matches = key.globalMatch(sftp.hostKey); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        keys << match.captured(1) + QLatin1Char(' ') + match.captured(2);
    }
    return keys;
}

QString withNamesOf(const Repository &repository, QString text)
{
    static const QRegularExpression key(QStringLiteral(R"(\bbackup(?=\.(?:s3|azure|sftp|path|encrypt|retain_)))"));
    static const QRegularExpression secret(QStringLiteral(R"(\bbackup/(?=s3-key|azure-key|sftp-key|cipher-pass))"));
    return text.replace(key, repository.keyPrefix).replace(secret, repository.secretPrefix);
}

std::vector<RequiredSecret> repositorySecrets(const Repository &repository, bool hasBackups)
{
    std::vector<RequiredSecret> secrets;
    const auto asked = [&](const char *name, const QString &label) {
        secrets.push_back({repository.secret(name), label, false});
    };
    if (repository.type == RepositoryType::S3 && repository.s3.credentials == S3Credentials::Keys) {
        asked(secret_name::s3Key, RepositoryText::tr("S3 access key for bucket %1").arg(repository.s3.bucket));
        asked(secret_name::s3KeySecret, RepositoryText::tr("S3 secret key for bucket %1").arg(repository.s3.bucket));
    }
    if (repository.type == RepositoryType::Azure)
        asked(secret_name::azureKey, (repository.azure.keyType == AzureKeyType::Sas
                                          ? RepositoryText::tr("SAS token for Azure storage account %1")
                                          : RepositoryText::tr("access key of Azure storage account %1"))
                                         .arg(repository.azure.account));
    if (repository.type == RepositoryType::Sftp)
        asked(secret_name::sftpKey,
              RepositoryText::tr("private SSH key of %1 on %2").arg(repository.sftp.user, repository.sftp.host));
    if (repository.type == RepositoryType::Host && repository.isOfOtherCluster)
        asked(secret_name::hostIdentity,
              RepositoryText::tr("certificate for the backup host %1").arg(repository.host.name));
    if (repository.type != RepositoryType::None && repository.encrypt)
        secrets.push_back({repository.secret(secret_name::repositoryCipher),
                           repository.number == 2 ? RepositoryText::tr("passphrase of the second backup repository")
                                                  : RepositoryText::tr("passphrase of the backup repository"),
                           !hasBackups});
    return secrets;
}

bool isRepositoryPassphrase(const QString &secretName)
{
    return secretName.startsWith(QLatin1String("backup")) && secretName.endsWith(QLatin1String("/cipher-pass"));
}

} // namespace howdah
