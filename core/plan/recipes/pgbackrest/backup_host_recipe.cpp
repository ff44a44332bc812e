#include "core/plan/recipes/pgbackrest/backup_host_recipe.h"

#include "core/base/task_table.h"
#include "core/facts/host/fstab.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/plan/recipes/pgbackrest/backup_server_recipe.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/plan/recipes/tls_files.h"
#include "core/project/backup_host.h"
#include "core/project/tls_names.h"
#include "core/resource/act.h"
#include "core/resource/directory.h"
#include "core/tls/cluster_certificates.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

QString archiveInfoFile(const Repository &repository)
{
    return QStringLiteral("%1/archive/%2/archive.info").arg(repository.path, repository.stanza);
}

QString backupServerUnitOf(const Project &project)
{
    return clusterService(ServiceId::BackupServer).units(project).first();
}

/// A member that is out of service keeps its certificate until it returns.
QStringList admittedNames(const PlanContext &context, bool withReplaced)
{
    static const QRegularExpression plainName(QStringLiteral(R"(\A[\w.@-]+\z)")); // it comes from a host
    const Project &project = context.project;
    QStringList names{cloneCommonName(project)};
    for (const Host *member : project.withRole(Role::Postgres)) {
        names << memberCommonName(context, *member);
        const FileFact &file =
            context.factsOf(*member).file(tlsCertificateFile(project.cluster, QStringLiteral("postgres")));
        const QString installed =
            readCertificate(file.content.value_or(Secret()).reveal()).value_or(CertificateInfo()).commonName;
        if ((withReplaced || context.outOfService.contains(member->name)) && installed.contains(plainName)
            && installed.section(u'@', 0, 0).left(55) == member->name.left(55))
            names << installed;
    }
    names.removeDuplicates();
    return names;
}

void refuseOtherBackupServer(const Project &project, const HostFacts &facts, StepBuilder &step)
{
    const auto other = std::ranges::find_if(facts.listeners, [&](const Listener &listener) {
        return listener.port == project.backup.serverPort && listener.unit.startsWith(u"pgbackrest")
               && listener.unit != backupServerUnitOf(project);
    });
    if (other != facts.listeners.end())
        step.refuse(
            refusal("port-in-use",
                    PlanText::tr("port %1 (%2) on %3 is already in use by %4")
                        .arg(QString::number(other->port), name(PortUser::BackupServer), facts.host, other->unit),
                    PlanText::tr("Each cluster has its own server. Set backup.server_port to another port.")));
}

/// After a reinstallation, the deployment mounts a disk whose files may belong to the former UID of the account.
bool isOnFormerDisk(const Host &host, const HostFacts &facts, const Repository &repository)
{
    return std::ranges::any_of(host.devices.keys(), [&](const QString &mountPoint) {
        const BlockDevice *device = facts.device(host.devices.value(mountPoint));
        return device != nullptr && !device->isBlank() && isUnmountedAbove(mountPoint, repository.path, facts);
    });
}

/// A directory that another account owns may be in use, so only one of root or of a deleted account is taken over.
void addOwnDirectory(const Project &project, const Host &host, const HostFacts &facts, const Repository &repository,
                     StepBuilder &step)
{
    const QString account = backupAccount(project);
    const FileFact &found = facts.file(repository.path);
    if (const QString unmounted = unmountedFstabEntry(repository.path, facts);
        !unmounted.isEmpty() && !host.devices.contains(unmounted))
        step.refuse(
            refusal("disk-not-mounted",
                    PlanText::tr("the disk for the backups is not mounted at %1 on %2").arg(unmounted, host.name),
                    PlanText::tr("Run sudo mount %1 there.").arg(unmounted)));
    const bool isFree = found.kind != FileKind::Directory || found.owner == account
                        || (found.empty && !found.owner.startsWith(backupAccountPrefix));
    const bool isOrphaned = found.owner == u"root" || found.owner == u"UNKNOWN" || found.owner.toInt() > 0;
    const bool hasBackups = facts.file(archiveInfoFile(repository)).kind == FileKind::File;
    if ((!isFree && isOrphaned && hasBackups) || isOnFormerDisk(host, facts, repository))
        step.add(Act::always(
            PlanText::tr("Give the backups in %1 to the account %2").arg(repository.path, account),
            {Command::script(hostScript("take_over_repository.sh"), {repository.path, account, repository.stanza})
                 .within(std::chrono::hours(1))
                 .shownAs(QStringLiteral("chown -R %1 %2").arg(account, repository.path))}));
    else if (!isFree)
        return step.refuse(refusal(
            "path-conflict",
            PlanText::tr("%1 on %2 is in use: it belongs to %3").arg(repository.path, host.name, found.owner),
            PlanText::tr(
                "Set %1 to a directory for this cluster alone. If it has only this cluster's backups, and nothing "
                "else uses them, run sudo chown root %2 there instead.")
                .arg(repository.key("path"), repository.path)));
    step.add(Directory{repository.path, account, account, 0700});
}

std::vector<ManagedFile> backupHostTlsFiles(const PlanContext &context, const Host &host)
{
    const QString &cluster = context.project.cluster;
    const QString account = backupAccount(context.project);
    const Identity identity = identityOf(context.inputs.secrets, backupHolder(host.name));
    return {tlsAuthority(context),
            {tlsKeyFile(cluster, backupTlsService), identity.key, account, account, 0600},
            {tlsCertificateFile(cluster, backupTlsService), Secret(identity.certificate)}};
}

/// A host that is about to get the wrong version is refused. If the cluster has it already, the deployment may be a repair.
void refuseOtherPgbackrest(const PlanContext &context, const Host &backupHost, StepBuilder &step)
{
    const auto versionOn = [&](const Host &host) {
        return packagedVersion(context.project, context.inputs, context.platformOf(host), context.factsOf(host),
                               Component::PgBackRest)
            .normalized();
    };
    const QVersionNumber own = versionOn(backupHost);
    const bool serves = isServiceInstalled(ServiceId::BackupServer, context.project, context.factsOf(backupHost));
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const QVersionNumber other = versionOn(*member);
        if (own.isNull() || other.isNull() || own == other || (serves && !context.factsOf(*member).control.isEmpty())
            || context.outOfService.contains(member->name))
            continue;
        return step.refuse(refusal("version-mismatch",
                                   PlanText::tr("pgBackRest would have version %1 on the backup host %2 and %3 on %4, "
                                                "but works only between equal versions")
                                       .arg(own.toString(), backupHost.name, other.toString(), member->name),
                                   advise(PlanText::tr("Install the same version on both hosts. In a running cluster, "
                                                       "%1 brings all of them to the newest."),
                                          {taskCommand(TaskId::Update, "PROJECT")})));
    }
}

} // namespace

void askForBackupHost(const Project &project, const Host &host, FactRequest &request)
{
    if (host.has(Role::Backup))
        request.directories << formattedMountPoints(project, host);
    if (!host.has(Role::Postgres))
        request.files << backupTlsFiles(project.cluster);
    for (const Repository &repository : repositoriesOn(project, host)) {
        request.users << backupAccount(project);
        request.directories << repository.path << archiveInfoFile(repository);
        request.measured << repository.path;
    }
}

QStringList otherBackupServers(const Project &project, const HostFacts &facts)
{
    QStringList units;
    for (const Listener &listener : facts.listeners) {
        if (listener.unit.startsWith(u"pgbackrest_server_") && listener.unit != backupServerUnitOf(project))
            units << listener.unit;
    }
    units.removeDuplicates();
    return units;
}

QString backupHostStep(const Repository &repository)
{
    return repository.host.name + QStringLiteral("/backup-host");
}

void planBackupHosts(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    const QString account = backupAccount(project);
    for (const Host &host : project.hosts) {
        const std::vector<Repository> repositories = repositoriesOn(project, host);
        if (repositories.empty())
            continue;
        const HostFacts &facts = context.factsOf(host);
        StepBuilder step(backupHostStep(repositories.front()), facts, PlanText::tr("Set up the backup host"));
        step.needs(versionSteps(context) << stepId(host, "packages") << stepId(host, "disks") << stepId(host, "time")
                                         << stepId(host, "firewall"));
        refuseOtherBackupServer(project, facts, step);
        refuseOtherPgbackrest(context, host, step);
        for (const Host *member : project.withRole(Role::Postgres))
            refuseUnusableBackupServer(context, *member, step);
        if (!facts.users.contains(account))
            step.add(Act::always(PlanText::tr("Create the system account %1").arg(account),
                                 {Command::script(hostScript("create_system_user.sh"), {account})
                                      .shownAs(QStringLiteral("useradd --system ") + account)}));
        for (const Repository &repository : repositories)
            addOwnDirectory(project, host, facts, repository, step);
        Files files = backupServerFiles(context, host, admittedNames(context, true));
        // A restart ends a running backup, but only it gives the server access to another directory.
        const bool hasSameUnit = facts.file(files.files.back().path).content == files.files.back().content;
        const std::vector<ManagedFile> certificates = backupHostTlsFiles(context, host);
        files.files.insert(files.files.begin(), certificates.begin(), certificates.end());
        runBackgroundService(backupServerUnitOf(project), files, facts, step,
                             hasSameUnit ? OnChange::Reload : OnChange::Restart);
        plan.add(std::move(step));
    }
}

void planBackupHostClients(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    for (const Host &host : project.hosts) {
        if (!isBackupHost(project, host) || admittedNames(context, true) == admittedNames(context, false))
            continue;
        // As the first step leaves the host.
        const ManagedFile before = backupServerFiles(context, host, admittedNames(context, true)).files.front();
        HostFacts facts = context.factsOf(host);
        facts.files[before.path].kind = FileKind::File;
        facts.files[before.path].content = before.content;
        facts.units[backupServerUnitOf(project)].active = QStringLiteral("active");
        facts.units[backupServerUnitOf(project)].enabled = QStringLiteral("enabled");
        StepBuilder step(stepId(host, "backup-clients"), facts,
                         PlanText::tr("Stop admitting the members' former certificates"));
        step.needs(stepId(host, "backup-host"));
        for (const Host *member : project.withRole(Role::Postgres))
            step.needs(stepId(*member, "patroni"));
        runBackgroundService(backupServerUnitOf(project),
                             Files{{backupServerFiles(context, host, admittedNames(context, false)).files.front()}},
                             facts, step, OnChange::Reload);
        plan.add(std::move(step));
    }
}

bool isEmptyOnBackupHost(const PlanContext &context, const Repository &repository)
{
    return repository.type == RepositoryType::Host && !context.outOfService.contains(repository.host.name)
           && hostIn(context.facts, repository.host.name).file(archiveInfoFile(repository)).kind == FileKind::Absent;
}

bool isStoppedOnBackupHost(const PlanContext &context, const Repository &repository)
{
    const QString &host = repository.host.name;
    return repository.type == RepositoryType::Host
           && (context.outOfService.contains(host)
               || hostIn(context.facts, host).unit(backupServerUnitOf(context.project)).active != u"active");
}

} // namespace howdah
