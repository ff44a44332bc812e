#include "core/kit/install_kit.h"

#include "core/base/whole_file.h"
#include "core/kit/kit_file.h"
#include "core/kit/kit_text.h"
#include "core/project/file/project_file.h"
#include "core/project/repositories.h"
#include "core/project/tls_names.h"
#include "core/project/validation.h"
#include "core/secrets/private_file.h"
#include "core/secrets/unknown_secrets.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace howdah {

namespace {

bool kitNeedsNewAuthority(const Kit &kit)
{
    return kit.project.security.tls && kit.project.security.caFile.isEmpty()
           && kit.secrets.value(QLatin1String(secret_name::authorityKey)).isEmpty();
}

/// Other problems, such as a missing device, can be corrected in the project file.
Result<> requireReachableKitHosts(const Project &project)
{
    for (const Finding &finding : validate(project)) {
        if (isInTheWay(finding, Purpose::Tend))
            return fail(
                Error{ErrorKind::Usage, QStringLiteral("%1: %2").arg(finding.field, finding.text), finding.hint, {}});
    }
    return {};
}

/// An earlier attempt may have written the file.
Result<> requireUnusedOrEqual(const QString &path, const QByteArray &content)
{
    QFile file(path);
    const bool isEqual = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly)
                         && readWholeFile(file).value_or(QByteArray()) == content;
    return isEqual ? Result<>() : requireUnusedPath(path);
}

Result<> addKitSecrets(const Kit &kit, SecretStore &store)
{
    const Result<Secrets> stored = store.load(kit.project.id);
    if (!stored)
        return fail(stored.error());
    Secrets all = *stored;
    QStringList different;
    for (auto it = kit.secrets.begin(); it != kit.secrets.end(); ++it) {
        if (all.value(it.key()).isEmpty())
            all.insert(it.key(), it.value());
        else if (!it.value().isEmpty() && all.value(it.key()) != it.value())
            different << it.key();
    }
    if (!different.isEmpty())
        return fail(
            refusal("secrets-conflict",
                    KitText::tr("%1 already has secrets that differ from those in the recovery kit: %2")
                        .arg(store.name(), different.join(QLatin1String(", "))),
                    KitText::tr("the stored secrets may be newer, so nothing was changed. To open the kit anyway, "
                                "name a new secrets file with --secrets FILE")));
    return all == *stored ? Result<>() : store.store(kit.project.id, all);
}

} // namespace

Result<Kit> kitForRebuild(Kit kit, int repository)
{
    Project &project = kit.project;
    const QString hint = KitText::tr("open the kit without rebuilding the cluster");
    if (project.isForeign())
        return fail(refusal("cluster-unmanaged",
                            KitText::tr("cannot rebuild %1: Howdah did not deploy this cluster").arg(project.cluster),
                            hint));
    if (repository < 1 || repository > static_cast<int>(repositoriesOf(project).size()))
        return fail(refusal("no-repository",
                            KitText::tr("cannot rebuild %1: the project has no backup repository %2")
                                .arg(project.cluster)
                                .arg(repository),
                            hint));
    project.backup.startFromBackup = true;
    project.backup.startFromRepository = repository;
    project.backup.startFrom = {}; // of an earlier rebuild
    project.disks.allowWipe.clear();
    project.postgres.stopOtherServers.clear();
    project.postgres.adopted = project.postgres.adopted || project.hasAdoptedHost();
    for (Host &host : project.hosts) {
        if (!host.has(Role::Backup))
            host.devices.clear();
        host.adopt.clear();
    }
    // The new cluster gets new values for unknown secrets. Only database owners and users keep theirs, which are in the backups.
    const bool newAuthority = kitNeedsNewAuthority(kit);
    kit.secrets.removeIf([&](const Secrets::iterator &secret) {
        const QString &name = secret.key();
        return (newAuthority && name.startsWith(QLatin1String("tls/")) && !name.startsWith(secret_name::companyPrefix))
               || (name.startsWith(unknownMarker({})) && !secret_name::isClientPassword(name.section(u'/', 1)));
    });
    // The lost disks have these keys. The first deployment revokes their certificates, and issues new keys.
    for (const Host &host : project.hosts) {
        if (kit.secrets.remove(secret_name::hostKey(host.name)) == 0)
            continue;
        const QString name = secret_name::hostCertificate(host.name);
        const Secret certificate = kit.secrets.take(name);
        const QByteArray suffix =
            QCryptographicHash::hash(certificate.reveal(), QCryptographicHash::Sha256).toHex().left(8);
        kit.secrets.insert(name + secret_name::lostMark + QLatin1String(suffix), certificate);
    }
    return kit;
}

void moveHost(Host &host, const QString &address)
{
    if (address == host.address)
        return;
    host.address = address;
    host.clusterAddress.clear();
    host.ssh = {};
}

QString oldHostsWarning()
{
    return KitText::tr("The old hosts must be permanently off, not only unreachable. Two clusters that archive to one "
                       "repository corrupt it.");
}

QStringList rebuildNotes(const Kit &kit)
{
    QStringList notes;
    if (kit.project.postgres.version == 0)
        notes << KitText::tr("The project does not set postgres.version. The new hosts must get the major version "
                             "that wrote the backups.");
    if (const Repository repository = repositoryOf(kit.project, kit.project.backup.startFromRepository);
        repository.type == RepositoryType::Posix)
        notes << KitText::tr("Mount the repository at %1 on every new PostgreSQL host.").arg(repository.path);
    for (const Host *host : kit.project.withRole(Role::Backup))
        notes << KitText::tr("Keep the backup host %1 as it is. The deployment lets the new members read its backups.")
                     .arg(host->name);
    if (!kit.project.haproxy.virtualIp.isEmpty())
        notes << KitText::tr("The new load balancers take the virtual IP address %1. If an old load balancer can still "
                             "start, change haproxy.virtual_ip first.")
                     .arg(kit.project.haproxy.virtualIp);
    if (usesCompanyCa(kit.project))
        notes << KitText::tr("The certificates from the company's CA name the old addresses. For other addresses, "
                             "request new ones, or set security.certificates to cluster.");
    if (kitNeedsNewAuthority(kit))
        notes << KitText::tr("The kit has no CA key, so the cluster gets a new CA. Clients need the new ca.pem.");
    return notes;
}

Result<QStringList> installKit(const Kit &kit, const QString &projectFile, SecretStore &store)
{
    const QFileInfo target(projectFile);
    if (!QFileInfo(target.absolutePath()).isDir() || !QFileInfo(target.absolutePath()).isWritable()
        || target.fileName().isEmpty())
        return fail(ErrorKind::Io, KitText::tr("cannot create the project file %1").arg(projectFile),
                    KitText::tr("check that the directory exists and is writable"));
    if (target.absoluteFilePath() == QFileInfo(store.name()).absoluteFilePath())
        return fail(ErrorKind::Usage,
                    KitText::tr("%1 cannot be both the project and the secrets file").arg(projectFile),
                    KitText::tr("use a separate file for each"));
    Project project = kit.project;
    QMap<QString, QByteArray> files;
    const QMap<QString, QString *> settings = kitFileSettings(project);
    for (auto it = settings.begin(); it != settings.end(); ++it) {
        // Absolute, because a relative path in a project depends on the working directory.
        *it.value() = target.absoluteDir().filePath(target.completeBaseName() + QLatin1Char('-') + it.key());
        files.insert(*it.value(), kit.files.value(it.key()));
    }

    Result<> done = requireUnusedPath(projectFile);
    done = done ? requireReachableKitHosts(project) : done;
    for (auto it = files.cbegin(); done && it != files.cend(); ++it)
        done = requireUnusedOrEqual(it.key(), it.value());
    done = done ? addKitSecrets(kit, store) : done;
    for (auto it = files.cbegin(); done && it != files.cend(); ++it)
        done = QFile::exists(it.key()) ? done : writePrivateFile(it.key(), it.value());
    done = done ? saveProject(project, projectFile) : done;
    if (!done)
        return fail(done.error());
    return files.keys();
}

} // namespace howdah
