#include "core/plan/recipes/pgbackrest/repository_config.h"

#include "core/project/backup_host.h"
#include "core/project/tls_names.h"
#include "core/render/text_template.h"

namespace howdah {

namespace {

constexpr auto caSuffix = "-ca.pem";
constexpr auto sftpKeySuffix = "-sftp-key";
constexpr auto identitySuffix = "-identity.pem";
constexpr auto knownHostsSuffix = "-known-hosts";

QString repositoryFile(const Repository &repository, const char *suffix)
{
    return repository.filePrefix + QLatin1String(suffix);
}

/// The certificate for another cluster's backup host is in one file with its key and that cluster's CA.
QMap<QString, QString> backupHostValues(const Repository &repository)
{
    const QString postgres = QStringLiteral("postgres");
    const auto file = [&](const QString &own) {
        return repository.isOfOtherCluster ? repositoryFile(repository, identitySuffix) : own;
    };
    return {{QStringLiteral("host"), repository.host.address},
            {QStringLiteral("port"), QString::number(repository.host.port)},
            {QStringLiteral("host_config"), backupServerConfigFile(repository.stanza)},
            {QStringLiteral("authority"), file(tlsAuthorityFile(repository.stanza))},
            {QStringLiteral("certificate"), file(tlsCertificateFile(repository.stanza, postgres))},
            {QStringLiteral("key"), file(tlsKeyFile(repository.stanza, postgres))}};
}

QMap<QString, QString> storeValues(const Repository &repository, const Secrets &secrets)
{
    const auto secret = [&](const char *name) {
        return QString::fromUtf8(secrets.value(repository.secret(name)).reveal());
    };
    const auto style = [](S3UriStyle value) {
        return value == S3UriStyle::Path ? QStringLiteral("path") : QStringLiteral("host");
    };
    const S3Settings &s3 = repository.s3;
    const AzureSettings &azure = repository.azure;
    const SftpSettings &sftp = repository.sftp;
    QMap<QString, QString> text;
    if (repository.type == RepositoryType::S3)
        text = {{QStringLiteral("bucket"), s3.bucket},
                {QStringLiteral("endpoint"), s3.endpoint},
                {QStringLiteral("region"), s3.region},
                {QStringLiteral("uri_style"), style(s3.uriStyle)},
                {QStringLiteral("s3_key"), secret(secret_name::s3Key)},
                {QStringLiteral("s3_key_secret"), secret(secret_name::s3KeySecret)}};
    if (repository.type == RepositoryType::Azure)
        text = {{QStringLiteral("account"), azure.account},
                {QStringLiteral("container"), azure.container},
                {QStringLiteral("endpoint"), azure.endpoint},
                {QStringLiteral("uri_style"), style(azure.uriStyle)},
                {QStringLiteral("key_type"),
                 azure.keyType == AzureKeyType::Sas ? QStringLiteral("sas") : QStringLiteral("shared")},
                {QStringLiteral("azure_key"), secret(secret_name::azureKey).simplified()}};
    if (repository.type == RepositoryType::Sftp)
        text = {{QStringLiteral("host"), sftp.host},
                {QStringLiteral("port"), QString::number(sftp.port)},
                {QStringLiteral("user"), sftp.user},
                {QStringLiteral("private_key_file"), repositoryFile(repository, sftpKeySuffix)},
                {QStringLiteral("known_hosts_file"), repositoryFile(repository, knownHostsSuffix)}};
    if (repository.type == RepositoryType::Host)
        text = backupHostValues(repository);
    if (const int port = storeAddress(repository).port; usesHttps(repository) && port != 443)
        text.insert(QStringLiteral("storage_port"), QString::number(port));
    if (!caFileOf(repository).isEmpty())
        text.insert(QStringLiteral("ca_file"), repositoryFile(repository, caSuffix));
    if (!s3.kmsKeyId.isEmpty())
        text.insert(QStringLiteral("kms_key_id"), s3.kmsKeyId);
    if (repository.encrypt)
        text.insert(QStringLiteral("cipher_pass"), secret(secret_name::repositoryCipher));
    return text;
}

QByteArray repositoryLines(const Repository &repository, const Secrets &secrets, bool writable, bool block)
{
    const bool s3 = repository.type == RepositoryType::S3;
    const bool keys = repository.s3.credentials == S3Credentials::Keys;
    TemplateValues values;
    values.flags = {{QStringLiteral("s3"), s3},
                    {QStringLiteral("azure"), repository.type == RepositoryType::Azure},
                    {QStringLiteral("sftp"), repository.type == RepositoryType::Sftp},
                    {QStringLiteral("backup_host"), repository.type == RepositoryType::Host},
                    {QStringLiteral("posix"), repository.type == RepositoryType::Posix},
                    {QStringLiteral("keys"), s3 && keys},
                    {QStringLiteral("instance_role"), s3 && !keys},
                    {QStringLiteral("writable"), writable},
                    {QStringLiteral("block"), block}};
    values.text = storeValues(repository, secrets);
    values.text.insert(QStringLiteral("repo"), QStringLiteral("repo%1").arg(repository.number));
    values.text.insert(QStringLiteral("path"), repository.path);
    values.text.insert(QStringLiteral("retain_days"), QString::number(repository.retainDays));
    values.text.insert(QStringLiteral("retain_diff"), QString::number(repository.retainDifferential));
    return renderTemplate(QStringLiteral("pgbackrest-repository.conf"), values);
}

QByteArray knownHostsOf(const SftpSettings &sftp)
{
    const QString host = sftp.port == 22 ? sftp.host : QStringLiteral("[%1]:%2").arg(sftp.host).arg(sftp.port);
    QByteArray text;
    for (const QString &key : hostKeysOf(sftp))
        text += host.toUtf8() + ' ' + key.toUtf8() + '\n';
    return text;
}

/// A key that was pasted into a field of one line has spaces for its line feeds. OpenSSH also requires the final one.
Secret withPemLines(const Secret &key)
{
    const QByteArrayList parts = key.reveal().trimmed().replace("-----", "\t").split('\t');
    if (parts.size() != 5) // nothing, BEGIN, base64, END, nothing
        return key;
    const QByteArray body = parts[2].simplified().replace(' ', '\n');
    return Secret("-----" + parts[1] + "-----\n" + body + "\n-----" + parts[3] + "-----\n");
}

} // namespace

QByteArray repositoryConfig(const Repository &repository, const Secrets &secrets)
{
    return repositoryLines(repository, secrets, false, false);
}

QByteArray writableRepositoryConfig(const Repository &repository, const Secrets &secrets, bool blockIncremental)
{
    return repositoryLines(repository, secrets, true, blockIncremental);
}

std::vector<ManagedFile> repositoryFiles(const Repository &repository, const Secrets &secrets, const QByteArray &ca)
{
    if (repository.type == RepositoryType::Sftp) {
        const QString postgres = QStringLiteral("postgres");
        const Secret key = withPemLines(secrets.value(repository.secret(secret_name::sftpKey)));
        return {{sftpKeyFile(repository), key, postgres, postgres, 0600},
                {repositoryFile(repository, knownHostsSuffix), Secret(knownHostsOf(repository.sftp))}};
    }
    if (repository.type == RepositoryType::Host && repository.isOfOtherCluster)
        return {
            {repositoryFile(repository, identitySuffix), secrets.value(repository.secret(secret_name::hostIdentity))}};
    if (ca.isEmpty())
        return {};
    return {{repositoryCaFile(repository), Secret(ca)}};
}

int walDownloadProcesses(const HostFacts &facts)
{
    return std::clamp(facts.cores, 4, 8);
}

QStringList repositoryFilePaths(const Repository &repository)
{
    return {repositoryCaFile(repository), sftpKeyFile(repository), repositoryFile(repository, knownHostsSuffix)};
}

QString repositoryCaFile(const Repository &repository)
{
    return repositoryFile(repository, caSuffix);
}

QString sftpKeyFile(const Repository &repository)
{
    return repositoryFile(repository, sftpKeySuffix);
}

} // namespace howdah
