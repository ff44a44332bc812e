#include "core/project/network_address.h"
#include "core/project/rules/rules.h"

#include <QRegularExpression>

namespace howdah::rules {

namespace {

void checkStorePort(const QString &field, int port, Findings &findings)
{
    if (port < 1 || port > 65535)
        findings.problem("port-range", field, Text::tr("%1 is not a valid port number").arg(port),
                         Text::tr("Use a port from 1 to 65535."));
}

void checkS3Endpoint(const Repository &repository, Findings &findings)
{
    const S3Settings &s3 = repository.s3;
    const auto field = repository.key("s3.endpoint");
    const QString &endpoint = s3.endpoint;
    const bool isAddress = parseIpAddress(endpoint).has_value();
    if (endpoint.isEmpty())
        findings.problem("s3-endpoint", field, Text::tr("the S3 repository has no endpoint"),
                         Text::tr("Specify a host name, such as s3.eu-central-1.amazonaws.com."));
    else if (endpoint.contains(QLatin1String("://")))
        findings.problem("s3-endpoint", field, Text::tr("\"%1\" is a URL, not a host name").arg(endpoint),
                         Text::tr("Remove the URL scheme; pgBackRest always uses TLS."));
    else if (endpoint.contains(QLatin1Char('/')))
        findings.problem(
            "s3-endpoint", field, Text::tr("the endpoint \"%1\" contains a path").arg(endpoint),
            withNamesOf(repository, Text::tr("Specify the bucket in backup.s3.bucket and the path in backup.path.")));
    else if (!isAddress && endpoint.contains(QLatin1Char(':')))
        findings.problem("s3-endpoint", field, Text::tr("the endpoint \"%1\" contains a port").arg(endpoint),
                         withNamesOf(repository, Text::tr("Specify the port in backup.s3.port.")));
    else if (!isAddress && !isHostName(endpoint))
        findings.problem("s3-endpoint", field, Text::tr("\"%1\" is not a valid host name").arg(endpoint),
                         Text::tr("Specify a host name, such as s3.eu-central-1.amazonaws.com."));
    else if (isAddress)
        findings.warning(
            "s3-endpoint", field,
            Text::tr("%1 is an IP address, but certificates are verified against host names").arg(endpoint),
            Text::tr("Use the host name in the server's certificate."));
}

void checkS3(const Repository &repository, Findings &findings)
{
    const S3Settings &s3 = repository.s3;
    static const QRegularExpression bucket(QStringLiteral(R"(\A[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]\z)"));
    static const QRegularExpression region(QStringLiteral(R"(\A[A-Za-z0-9_-]+\z)"));
    const auto field = repository.key("s3.bucket");
    if (s3.bucket.isEmpty())
        findings.problem("s3-bucket", field, Text::tr("the S3 repository has no bucket"),
                         Text::tr("Specify an existing bucket; Howdah does not create buckets."));
    else if (!bucket.match(s3.bucket).hasMatch() || s3.bucket.contains(QLatin1String("..")))
        findings.problem("s3-bucket", field, Text::tr("\"%1\" is not a valid bucket name").arg(s3.bucket),
                         Text::tr("Use 3 to 63 lowercase letters, digits, dots and dashes, without s3:// or a path."));
    else if (s3.bucket.contains(QLatin1Char('.')) && s3.uriStyle == S3UriStyle::Host)
        findings.warning(
            "s3-bucket", field,
            Text::tr("the bucket name contains a dot, so certificates for *.%1 do not match it").arg(s3.endpoint),
            withNamesOf(
                repository,
                Text::tr(
                    "Use a bucket name without a dot, or set backup.s3.uri_style to path and use pgBackRest 2.58 or "
                    "later.")));
    checkS3Endpoint(repository, findings);
    if (!region.match(s3.region).hasMatch())
        findings.problem("s3-region", repository.key("s3.region"),
                         s3.region.isEmpty() ? Text::tr("the S3 repository has no region")
                                             : Text::tr("\"%1\" is not a valid region").arg(s3.region),
                         Text::tr("Use the provider's region name; self-hosted servers usually accept us-east-1."));
    checkStorePort(repository.key("s3.port"), s3.port, findings);
    static const QRegularExpression kmsKey(QStringLiteral(R"(\A[A-Za-z0-9:/_.-]*\z)"));
    if (!kmsKey.match(s3.kmsKeyId).hasMatch())
        findings.problem("s3-kms-key", repository.key("s3.kms_key_id"),
                         Text::tr("\"%1\" is not a valid KMS key").arg(s3.kmsKeyId),
                         Text::tr("Specify the ID, the ARN or an alias of the key."));
}

void checkPosix(const Project &project, const Repository &repository, Findings &findings)
{
    const QString &path = repository.path;
    const auto field = repository.key("path");
    if (isSystemPath(path)) {
        findings.problem("backup-path", field, Text::tr("%1 is a system directory").arg(path),
                         Text::tr("Specify a shared mount, such as /pgbackrest."));
        return;
    }
    for (const QString &point : project.disks.mountPoints) {
        if (isBelowOrEqual(path, point)) {
            findings.warning("backup-path", field,
                             Text::tr("%1 is on the local disk %2: other hosts cannot read the backups, and losing a "
                                      "host loses its backups")
                                 .arg(path, point),
                             Text::tr("Specify a mount shared by all PostgreSQL hosts."));
            return;
        }
    }
    if (!project.postgres.dataParent.isEmpty() && isBelowOrEqual(path, project.postgres.dataParent))
        findings.warning("backup-path", field,
                         Text::tr("the backup repository %1 is in the same location as the data it protects").arg(path),
                         Text::tr("Specify a mount shared by all PostgreSQL hosts."));
}

void checkAzure(const Repository &repository, Findings &findings)
{
    static const QRegularExpression account(QStringLiteral(R"(\A[a-z0-9]{3,24}\z)"));
    static const QRegularExpression container(QStringLiteral(R"(\A(?!.*--)[a-z0-9][a-z0-9-]{1,61}[a-z0-9]\z)"));
    const AzureSettings &azure = repository.azure;
    if (!account.match(azure.account).hasMatch())
        findings.problem("azure-account", repository.key("azure.account"),
                         azure.account.isEmpty()
                             ? Text::tr("the Azure repository has no storage account")
                             : Text::tr("\"%1\" is not a valid storage account name").arg(azure.account),
                         Text::tr("Use the name of the storage account: 3 to 24 lowercase letters and digits."));
    if (!container.match(azure.container).hasMatch())
        findings.problem("azure-container", repository.key("azure.container"),
                         azure.container.isEmpty()
                             ? Text::tr("the Azure repository has no container")
                             : Text::tr("\"%1\" is not a valid container name").arg(azure.container),
                         Text::tr("Specify an existing container: 3 to 63 lowercase letters, digits and dashes."));
    if (!isHostName(azure.endpoint))
        findings.problem("azure-endpoint", repository.key("azure.endpoint"),
                         Text::tr("\"%1\" is not a valid host name").arg(azure.endpoint),
                         Text::tr("Specify a host name without the account, such as blob.core.windows.net."));
    checkStorePort(repository.key("azure.port"), azure.port, findings);
}

void checkSftp(const Repository &repository, Findings &findings)
{
    static const QRegularExpression user(QStringLiteral(R"(\A[A-Za-z0-9_][A-Za-z0-9_.@-]*\z)"));
    const SftpSettings &sftp = repository.sftp;
    if (!isHostName(sftp.host) && !parseIpAddress(sftp.host))
        findings.problem("sftp-host", repository.key("sftp.host"),
                         sftp.host.isEmpty() ? Text::tr("the SFTP repository has no host")
                                             : Text::tr("\"%1\" is not a valid host name").arg(sftp.host),
                         Text::tr("Specify the host name or IP address of the SFTP server."));
    if (!user.match(sftp.user).hasMatch())
        findings.problem("sftp-user", repository.key("sftp.user"),
                         sftp.user.isEmpty() ? Text::tr("the SFTP repository has no user")
                                             : Text::tr("\"%1\" is not a valid user name").arg(sftp.user),
                         Text::tr("Specify the account on the SFTP server that owns the backups."));
    if (hostKeysOf(sftp).isEmpty())
        findings.problem("sftp-host-key", repository.key("sftp.host_key"),
                         Text::tr("the public host key of the SFTP server is missing or invalid"),
                         Text::tr("Copy the output of cat /etc/ssh/ssh_host_*_key.pub on that server. A fingerprint "
                                  "is not sufficient."));
    checkStorePort(repository.key("sftp.port"), sftp.port, findings);
}

void checkBackupHost(const Project &project, const Repository &repository, Findings &findings)
{
    const Host *host = project.findHost(repository.host.name);
    if (isSystemPath(repository.path) || (host != nullptr && host->devices.contains(repository.path)))
        findings.problem(
            "backup-path", repository.key("path"),
            Text::tr("%1 is a system directory or a mount point").arg(repository.path),
            Text::tr("Specify a directory for this cluster alone, such as /backup/%1.").arg(repository.stanza));
    if (repository.isOfOtherCluster) {
        if (!isHostName(repository.host.address) && !parseIpAddress(repository.host.address))
            findings.problem("backup-host", repository.key("host_address"),
                             Text::tr("\"%1\" is not a valid host name").arg(repository.host.address),
                             Text::tr("Specify the address of the source's backup host."));
        return checkStorePort(repository.key("host_port"), repository.host.port, findings);
    }
    if (host == nullptr || !host->has(Role::Backup))
        findings.problem(
            "backup-host", repository.key("host"),
            repository.host.name.isEmpty()
                ? Text::tr("the repository has no backup host")
                : Text::tr("%1 stores backups, but is not a host with the role backup").arg(repository.host.name),
            Text::tr("Name a host that has the role backup, or choose another repository."));
    if (!project.security.tls)
        findings.problem("backup-host", repository.key("type"),
                         Text::tr("a backup host requires the cluster's certificates"),
                         Text::tr("Turn on security.tls, or choose another repository."));
}

} // namespace

void checkRepositoryLocation(const Project &project, const Repository &repository, Findings &findings)
{
    if (!isPlainPath(repository.path))
        findings.problem("backup-path", repository.key("path"),
                         Text::tr("\"%1\" is not a valid absolute path").arg(repository.path),
                         Text::tr("Start the path with / and use only letters, digits, dots, dashes and underscores."));
    else if (repository.type == RepositoryType::Posix)
        checkPosix(project, repository, findings);
    else if (repository.type == RepositoryType::Host)
        checkBackupHost(project, repository, findings);
    if (repository.type == RepositoryType::S3)
        checkS3(repository, findings);
    if (repository.type == RepositoryType::Azure)
        checkAzure(repository, findings);
    if (repository.type == RepositoryType::Sftp)
        checkSftp(repository, findings);
}

} // namespace howdah::rules
