#include "core/plan/recipes/adoption/take_over.h"

#include "core/base/task_table.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/facts/postgres/patroni_file.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/primary_configuration.h"
#include "core/plan/recipes/patroni/patroni_files.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/restore/start_from_backup.h"
#include "core/project/site/peer_site.h"
#include "core/resource/originals.h"
#include "core/resource/packages.h"
#include "core/secrets/stored_password.h"

#include <algorithm>

namespace howdah {

namespace {

bool isOfStandby(const ControlData &data)
{
    return data.state == QLatin1String("in archive recovery") || data.state == QLatin1String("shut down in recovery");
}

/// 0 unless the cluster was adopted after a give-back.
qint64 timeOfSecondAdoption(const PlanContext &context)
{
    qint64 latest = 0;
    for (const Host &host : context.project.hosts) {
        if (const std::optional<Secret> &time = context.factsOf(host).file(take_over::adoptedAgain).content)
            latest = std::max(latest, time->reveal().trimmed().toLongLong());
    }
    return latest;
}

void decline(PlanBuilder &plan, const QString &what, const Advice &hint)
{
    plan.refuse(refusal("adoption-blocked", what, hint));
}

void refuseOldData(const PlanContext &context, const Host &host, const ControlData &data, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    const Host &leader = *context.leader;
    const ControlData *leaders = oldDataOf(context, leader);
    const QString cluster = leaders != nullptr
                                ? leaders->systemIdentifier
                                : context.factsOf(leader).control.value(context.dataDirectory(leader)).systemIdentifier;
    const QString where = PlanText::tr("%1 on %2").arg(host.adopt, host.name);
    const QString without =
        PlanText::tr("if %1 does not need this data, stop the old server and move its data directory aside")
            .arg(host.name);
    const QStringList lacking = Packages{platform.packagesOf(Component::Postgresql)}.missing(facts);
    if (facts.control.contains(context.dataDirectory(host)))
        decline(plan, PlanText::tr("both %1 and %2 contain a data directory").arg(where, context.dataDirectory(host)),
                without);
    else if (data.majorVersion != platform.postgresVersion)
        decline(plan,
                PlanText::tr("%1 is a PostgreSQL %2 data directory, but the project specifies version %3")
                    .arg(where)
                    .arg(data.majorVersion)
                    .arg(platform.postgresVersion),
                PlanText::tr("set postgres.version to %1").arg(data.majorVersion));
    else if (!lacking.isEmpty())
        decline(plan,
                PlanText::tr("%1 is missing packages whose installation could update and restart the server: %2")
                    .arg(host.name, lacking.join(QStringLiteral(", "))),
                PlanText::tr("install these packages manually, in the same version as the running server"));
    else if (data.systemIdentifier.isEmpty() || data.systemIdentifier != cluster)
        decline(plan,
                PlanText::tr("%1 is not a replica of %2: system identifiers %3 and %4 differ")
                    .arg(where, leader.name, data.systemIdentifier, cluster),
                without);
    else if (!isOfStandby(data) && (&host != &leader || context.initialized))
        decline(plan,
                PlanText::tr("%1 is a primary, but another server is or was a primary too (possible split-brain)")
                    .arg(where),
                advise(PlanText::tr("if %2 was interrupted, run it again. Otherwise decide which data to keep; %1"),
                       {without, taskCommand(TaskId::GiveBack)}));
    else if (facts.postgres.found() == nullptr
             && !context.initialized) // afterwards the step sees to it: a paused Patroni starts no standby
        decline(
            plan,
            PlanText::tr("the PostgreSQL server with data directory %1 is not responding on port %2")
                .arg(where)
                .arg(context.project.postgres.port),
            facts.file(take_over::open).kind == FileKind::File
                ? PlanText::tr("run %2 on %1 to start the original server again").arg(host.name, take_over::giveBack)
                : PlanText::tr("start the server as usual, and set postgres.port to its port"));
}

/// Until the rename, a Patroni of before keeps all that it has.
void refuseToDisplacePatroni(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const FileFact &file = facts.file(context.paths.patroniConfig());
    if (facts.unit(context.paths.patroniUnit()).active == QLatin1String("active")
        || (file.content && dataDirectoryIn(file.content->reveal()) == host.adopt))
        decline(
            plan,
            PlanText::tr("the existing Patroni on %1 already uses the systemd unit or configuration file of cluster %2")
                .arg(host.name, context.project.cluster),
            PlanText::tr("choose a different cluster name"));
    else if (facts.patroni)
        decline(plan,
                PlanText::tr("the existing Patroni on %1 already listens on port %2")
                    .arg(host.name)
                    .arg(context.project.patroni.restPort),
                PlanText::tr("set patroni.rest_port to a free port"));
}

/// Standbys of before may log in as "replicator", and so may others.
void refuseOtherPasswords(const PlanContext &context, const PostgresFacts &server, PlanBuilder &plan)
{
    for (const PasswordRole &account : passwordRoles(context.project)) {
        const Secret password = context.inputs.secrets.value(account.secret); // a check goes without
        const Secret stored = server.passwords.value(account.role);
        if (!account.isOwner && !password.isEmpty() && !stored.isEmpty() && !opensRole(password, account.role, stored))
            decline(plan,
                    PlanText::tr("role %1, which Patroni uses, already exists with a password that differs from the "
                                 "one in the secrets")
                        .arg(account.role),
                    advise(PlanText::tr("deploy with \"%1\" and enter the existing password, or rename the role"),
                           {taskCommand(TaskId::Rotate, "PROJECT --typed %1", account.secret)}));
    }
}

void refuseOtherBeginnings(const PlanContext &context, const Host &primary, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(primary);
    const BackupSettings &backup = context.project.backup;
    if (backup.startFromBackup)
        decline(plan,
                PlanText::tr("the cluster cannot both start from a backup and adopt the data on %1").arg(primary.name),
                PlanText::tr("remove backup.start_from_backup from the project"));
    if (context.project.os.upgrade)
        decline(plan,
                PlanText::tr("os.upgrade would restart the server on %1 before a replica can be promoted")
                    .arg(primary.name),
                advise(PlanText::tr("remove os.upgrade, and run %1 after the adoption"),
                       {taskCommand(TaskId::Update, "--system")}));
    if (primary.tags.noFailover)
        decline(plan,
                PlanText::tr("%1 is the primary, but its nofailover tag would prevent it from becoming the leader")
                    .arg(primary.name),
                PlanText::tr("set the tag after the adoption"));
    if (backup.type != RepositoryType::None && facts.settings
        && !facts.settings->inForce.value(QStringLiteral("archive_library")).value.isEmpty())
        decline(plan,
                PlanText::tr("%1 uses archive_library, which cannot be combined with WAL archiving by pgBackRest")
                    .arg(primary.name),
                PlanText::tr("reset archive_library, or remove the backup section from the project"));
    for (const HostFacts &voter : context.facts) {
        const QString known = voter.patroniKeys ? voter.patroniKeys->initialize : QString();
        if (!known.isEmpty() && known != oldDataOf(context, primary)->systemIdentifier)
            decline(plan,
                    PlanText::tr("etcd on %1 already contains a different cluster named %2")
                        .arg(voter.host, context.project.cluster),
                    PlanText::tr("choose a different name for this cluster"));
    }
}

void refuseEmptyStart(const Project &project, PlanBuilder &plan)
{
    if (project.hasAdoptedHost())
        decline(plan,
                PlanText::tr(
                    "no host has a primary's data directory at its \"adopt\" path, so the cluster would start empty"),
                PlanText::tr("check that all disks are mounted and the primary's host is in the project; howdahctl "
                             "adopt --check HOST… shows the existing servers"));
    else
        decline(plan, PlanText::tr("no host has the data of the adopted server, so the cluster would start empty"),
                PlanText::tr("add the host that has the data to the project; to create an empty cluster, remove "
                             "\"adopted: true\" from the project file"));
}

} // namespace

bool isAdopted(const Project &project)
{
    return project.postgres.adopted || project.hasAdoptedHost();
}

const ControlData *oldDataOf(const PlanContext &context, const Host &host)
{
    const QMap<QString, ControlData> &control = context.factsOf(host).control;
    const auto found = control.constFind(host.adopt);
    return found == control.constEnd() ? nullptr : &*found;
}

bool awaitsTakeOver(const PlanContext &context, const Host &host)
{
    return oldDataOf(context, host) != nullptr || context.factsOf(host).file(take_over::open).kind == FileKind::File;
}

const Host *oldPrimary(const PlanContext &context)
{
    for (const Host &host : context.project.hosts) {
        if (const ControlData *data = oldDataOf(context, host); data != nullptr && !isOfStandby(*data))
            return &host;
    }
    return nullptr;
}

bool hasFullBackupSinceAdoption(const PlanContext &context, const QJsonObject &stanza)
{
    const QJsonArray backups = stanza[QLatin1String("backup")].toArray();
    return std::any_of(backups.begin(), backups.end(), [&](const QJsonValue &backup) {
        return backup[QLatin1String("type")].toString() == QLatin1String("full")
               && backup[QLatin1String("timestamp")][QLatin1String("start")].toInteger()
                      >= timeOfSecondAdoption(context);
    });
}

bool isAdoptedAgain(const PlanContext &context)
{
    const Host *primary = oldPrimary(context);
    if (primary == nullptr) // an interrupted run may have renamed the data directory
        return timeOfSecondAdoption(context) > 0 && context.leader != nullptr
               && !hasFullBackupSinceAdoption(context, stanzaOf(context.project, context.factsOf(*context.leader)));
    return !context.initialized && context.factsOf(*primary).file(take_over::giveBack).kind == FileKind::File;
}

bool stagesBackupConfig(const PlanContext &context, const Host &host)
{
    return context.project.backup.type != RepositoryType::None && awaitsTakeOver(context, host)
           && context.factsOf(host).unit(context.paths.patroniUnit()).active != QLatin1String("active");
}

QString configuredOldData(const PlanContext &context, const Host &host)
{
    const std::optional<ServerSettings> &settings = context.factsOf(host).settings;
    const QString configured = settings && oldDataOf(context, host) != nullptr
                                   ? settings->inForce.value(QStringLiteral("data_directory")).value
                                   : QString();
    return configured.isEmpty() ? host.adopt : configured;
}

QStringList filesInUseAfterGiveBack(const PlanContext &context, const Host &host)
{
    const Platform &platform = context.platformOf(host);
    return {QStringLiteral("/etc/fstab"), platform.etcdEnvironmentFile, ClusterPaths::etcdUnitFile(context.project),
            packagedHaproxy().config};
}

QString widerListenAddresses(const Project &project, const Host &host, const HostFacts &facts, const QString &before)
{
    QStringList known = QString(before).remove(QLatin1Char(' ')).split(QLatin1Char(','));
    if (known.contains(QLatin1String("localhost")))
        known << QStringLiteral("127.0.0.1");
    if (known.contains(QLatin1String("0.0.0.0")) && known.contains(QLatin1String("::")))
        known << QStringLiteral("*");
    const QString after = postgresListen(project, host, facts).section(QLatin1Char(':'), 0, -2);
    const QStringList wanted = after.split(QLatin1Char(','));
    const bool isWider =
        !known.contains(QLatin1String("*"))
        && std::any_of(wanted.begin(), wanted.end(), [&](const QString &one) { return !known.contains(one); });
    return isWider ? after : QString();
}

void askForTakeOver(const Project &project, const Host &host, FactRequest &request)
{
    if (project.hasAdoptedHost())
        request.directories << originals::pending;
    if (host.adopt.isEmpty())
        return;
    askForSavedConfiguration(request);
    request.dataDirectories << host.adopt;
    request.directories << take_over::unverified;
    request.files << take_over::open << take_over::role << take_over::adoptedAgain << take_over::giveBack
                  << take_over::stagedBackupConfig;
}

void refuseUnsafeTakeOver(const PlanContext &context, PlanBuilder &plan)
{
    if (!isAdopted(context.project) || context.leader == nullptr)
        return;
    const Host *primary = oldPrimary(context);
    if (primary == nullptr && !context.initialized && !startsFromBackup(context) && !hasPeerSite(context.project)) {
        refuseEmptyStart(context.project, plan);
        return;
    }
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (const ControlData *data = oldDataOf(context, *host)) {
            refuseOldData(context, *host, *data, plan);
            refuseToDisplacePatroni(context, *host, plan);
        }
    }
    if (primary == nullptr)
        return;
    refuseOtherBeginnings(context, *primary, plan);
    if (const PostgresFacts *server = context.factsOf(*primary).postgres.found())
        refuseOtherPasswords(context, *server, plan);
}

} // namespace howdah
