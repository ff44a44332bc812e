#include "core/kit/kit_requirements.h"

#include "core/project/contrib_extensions.h"
#include "core/project/repositories.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>

namespace howdah {

namespace {

/// How the hosts reach and read the repository. Its schedules and its retention do not matter.
QJsonArray repositoryAccess(const Repository &repository)
{
    const S3Settings &s3 = repository.s3;
    const StoreAddress store = storeAddress(repository);
    switch (repository.type) {
    case RepositoryType::None: return {};
    case RepositoryType::Host:
    case RepositoryType::Posix: return {locationId(repository), repository.encrypt};
    case RepositoryType::S3:
        return {locationId(repository),
                repository.encrypt,
                store.host,
                store.port,
                s3.region,
                s3.credentials == S3Credentials::Keys,
                s3.kmsKeyId};
    case RepositoryType::Azure:
        return {locationId(repository), repository.encrypt, store.host, store.port,
                repository.azure.keyType == AzureKeyType::Sas};
    case RepositoryType::Sftp: break;
    }
    return {locationId(repository), repository.encrypt, repository.sftp.user,
            QJsonArray::fromStringList(hostKeysOf(repository.sftp))};
}

/// Those that need a package of their own.
QStringList packagedExtensions(const Project &project)
{
    QStringList extensions = project.postgres.extensions;
    for (const Database &database : project.postgres.databases)
        extensions += database.extensions;
    extensions.removeIf(isContribExtension);
    return extensions;
}

} // namespace

QStringList rebuildRequirements(const Project &project, const std::function<QByteArray(const QString &)> &contentOf)
{
    QStringList digests;
    const auto require = [&](const QJsonArray &values) {
        const QByteArray text = QJsonDocument(values).toJson(QJsonDocument::Compact);
        digests << QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex());
    };
    const auto file = [&](const QString &path) {
        return path.isEmpty() ? QString() : QString::fromLatin1(contentOf(path).toBase64());
    };
    require({"cluster", project.cluster});
    // A rebuild archives to every repository of the kit, so one that was removed counts too.
    for (const Repository &repository : {repositoryOf(project, 1), repositoryOf(project, 2)})
        require({"repository", repository.number, repositoryAccess(repository), file(caFileOf(repository))});
    require({"version", project.postgres.version});
    require({"locale", project.postgres.locale});
    for (const QString &extension : packagedExtensions(project))
        require({"extension", extension});
    for (const Tablespace &tablespace : project.postgres.tablespaces)
        require({"tablespace", tablespace.name});

    const PackageSettings &packages = project.packages;
    if (packages.source == PackageSource::Pgdg)
        require({"pgdg"});
    if (const CustomRepository &custom = packages.repository; packages.source == PackageSource::Custom)
        require({"packages", custom.definition, custom.user, custom.binDir, file(custom.keyFile)});
    for (const AdditionalRepository &additional : packages.additional)
        require({"additional", additional.definition, additional.key});
    digests.removeDuplicates();
    return digests;
}

Secrets rebuildSecrets(const Project &project, const Secrets &secrets)
{
    QStringList names;
    for (const Repository &repository : repositoriesOf(project)) {
        for (const RequiredSecret &secret : repositorySecrets(repository, true))
            names << secret.name;
    }
    if (project.packages.source == PackageSource::Custom && !project.packages.repository.user.isEmpty())
        names << QLatin1String(secret_name::packages);
    Secrets required;
    for (const QString &name : std::as_const(names))
        required.insert(name, secrets.value(name));
    return required;
}

} // namespace howdah
