#include "core/project/clone/clone_source.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

struct CloneText {
    Q_DECLARE_TR_FUNCTIONS(howdah::CloneText)
};

constexpr QLatin1String sourceSecretPrefix("source/");

/// A private address can exist behind several jump hosts, and one address can forward several ports.
const Host *hostOfSource(const Project &project, const Host &host, const Project &source)
{
    const auto portOf = [](const SshAccess &ssh) { return ssh.port == 0 ? 22 : ssh.port; };
    const SshAccess ssh = project.sshOf(host);
    const auto found = std::ranges::find_if(source.hosts, [&](const Host &other) {
        const SshAccess otherSsh = source.sshOf(other);
        return !host.address.isEmpty() && ssh.jumpHost == otherSsh.jumpHost && portOf(ssh) == portOf(otherSsh)
               && QStringList{other.address, other.memberAddress()}.contains(host.address, Qt::CaseInsensitive);
    });
    return found == source.hosts.end() ? nullptr : &*found;
}

Result<> requireSeparateClusters(const Project &project, const Project &source)
{
    if (project.id == source.id)
        return fail(refusal(
            "clone-conflict",
            CloneText::tr("the clone and its source have the same project id, so they would share their secrets"),
            CloneText::tr("Create a new project for the clone instead of copying the source's file.")));
    for (const Host &host : project.hosts) {
        if (const Host *other = hostOfSource(project, host, source);
            other != nullptr && host.roles != std::set{Role::Backup})
            return fail(refusal("clone-conflict",
                                CloneText::tr("host %1 (%2) is host %3 of the source cluster %4")
                                    .arg(host.name, host.address, other->name, source.cluster),
                                CloneText::tr("Give the clone hosts of its own.")));
    }
    // A deployment finds the address in use only while the source is running.
    if (const QString &address = project.haproxy.virtualIp;
        !address.isEmpty() && address == source.haproxy.virtualIp && project.ssh.jumpHost == source.ssh.jumpHost)
        return fail(refusal("clone-conflict",
                            CloneText::tr("the clone would take the virtual IP address %1 of the source cluster %2")
                                .arg(address, source.cluster),
                            CloneText::tr("Change or remove haproxy.virtual_ip in the clone.")));
    for (const Repository &own : repositoriesOf(project)) {
        const auto isShared = [&](const Repository &other) { return isSameLocation(own, other); };
        if (project.cluster == source.cluster && std::ranges::any_of(repositoriesOf(source), isShared))
            return fail(
                refusal("clone-conflict",
                        CloneText::tr("the clone would write its backups into those of the source cluster %1 (%2)")
                            .arg(source.cluster, locationText(own)),
                        CloneText::tr("Set a different %1 in the clone.").arg(own.key("path"))));
    }
    return {};
}

void addDataSettings(PostgresSettings &postgres, const PostgresSettings &source)
{
    postgres.locale = source.locale;
    postgres.dataChecksums = source.dataChecksums;
    postgres.extensions += source.extensions;
    postgres.extensions.removeDuplicates();
    postgres.postgisExclude += source.postgisExclude;
    postgres.postgisExclude.removeDuplicates();
    for (const Database &database : source.databases) {
        const auto own = std::ranges::find(postgres.databases, database.name, &Database::name);
        if (own == postgres.databases.end()) {
            postgres.databases.push_back(database);
        } else {
            own->extensions += database.extensions;
            own->extensions.removeDuplicates();
        }
    }
}

} // namespace

bool isClone(const Project &project)
{
    const BackupSettings &backup = project.backup;
    return !backup.source.cluster.isEmpty() && !(backup.startFromBackup && backup.type != RepositoryType::None);
}

Repository sourceRepository(const Project &project)
{
    return {project.backup.source.repository,
            1,
            QStringLiteral("backup.source"),
            sourceSecretPrefix,
            QStringLiteral("/run/postgresql/howdah-source-%1/pgbackrest").arg(project.cluster),
            project.backup.source.cluster,
            true};
}

bool isSourceSecret(const QString &name)
{
    return name.startsWith(sourceSecretPrefix);
}

Result<Project> asCloneOf(Project project, const Project &source, int repository, const RecoveryTarget &target)
{
    const Repository chosen = repositoryOf(source, repository);
    if (source.backup.type == RepositoryType::None || chosen.type == RepositoryType::None)
        return fail(
            refusal("no-repository",
                    CloneText::tr("the source cluster %1 has no repository %2").arg(source.cluster).arg(repository),
                    CloneText::tr("A clone is restored from backups. Choose a repository that the source has.")));
    if (const Result<> separate = requireSeparateClusters(project, source); !separate)
        return fail(separate.error());
    // Such a target can precede a major upgrade of the source. The restore compares the version with that of the backup.
    const bool mayBeEarlier = (target.kind == TargetKind::Time || target.kind == TargetKind::Backup)
                              && project.postgres.version != 0 && project.postgres.version < source.postgres.version;
    const int version = mayBeEarlier ? project.postgres.version : source.postgres.version;
    if (version != 0 && project.postgres.version != 0 && project.postgres.version != version)
        return fail(
            refusal("version-mismatch",
                    CloneText::tr("the source cluster %1 runs PostgreSQL %2, but the clone would run PostgreSQL %3")
                        .arg(source.cluster, QString::number(version), QString::number(project.postgres.version)),
                    CloneText::tr("Set postgres.version to %1 in the clone.").arg(version)));

    project.backup.source = {source.cluster, onlyLocation(chosen), target};
    project.backup.startFromBackup = false;
    if (version != 0)
        project.postgres.version = version;
    else
        project.postgres.pgdgVersion = source.postgres.pgdgVersion;
    addDataSettings(project.postgres, source.postgres);
    return project;
}

Result<QMap<QString, Secret>> secretsForClone(const Project &source, int repository,
                                              const QMap<QString, Secret> &sourceSecrets)
{
    Repository chosen = repositoryOf(source, repository);
    chosen.isOfOtherCluster = true;
    QMap<QString, Secret> secrets;
    for (const RequiredSecret &required : repositorySecrets(chosen, true)) {
        const Secret value = sourceSecrets.value(required.name);
        if (value.isEmpty())
            return fail(ErrorKind::Usage,
                        CloneText::tr("the secrets of the source cluster %1 do not contain \"%2\" (%3)")
                            .arg(source.cluster, required.name, required.label),
                        CloneText::tr("Specify the secrets file of the source cluster."));
        secrets.insert(sourceSecretPrefix + required.name.mid(chosen.secretPrefix.size()), value);
    }
    return secrets;
}

} // namespace howdah
