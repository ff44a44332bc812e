#include "core/plan/recipes/adoption/take_over.h"

#include "core/facts/postgres/patroni_file.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/primary_configuration.h"
#include "core/plan/recipes/patroni/patroni_files.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/pgbackrest/start_from_backup.h"
#include "core/plan/recipes/postgres/role_sql.h"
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

void decline(PlanBuilder &plan, const QString &what, const QString &hint)
{
    plan.refuse(Error{ErrorKind::Blocked, what, hint, {}});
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
        PlanText::tr("if %1 shall do without these data, stop their server and move them aside").arg(host.name);
    const QStringList lacking = Packages{platform.packagesOf(Component::Postgresql)}.missing(facts);
    if (facts.control.contains(context.dataDirectory(host)))
        decline(plan, PlanText::tr("%1 holds data, and so does %2").arg(where, context.dataDirectory(host)), without);
    else if (data.majorVersion != platform.postgresVersion)
        decline(plan,
                PlanText::tr("%1 is of PostgreSQL %2, and the project wants %3")
                    .arg(where)
                    .arg(data.majorVersion)
                    .arg(platform.postgresVersion),
                PlanText::tr("set postgres.version to %1").arg(data.majorVersion));
    else if (!lacking.isEmpty())
        decline(plan,
                PlanText::tr("%1 lacks %2, whose installation may update and restart the server")
                    .arg(host.name, lacking.join(QStringLiteral(", "))),
                PlanText::tr("install that yourself, in the version of the server that runs"));
    else if (data.systemIdentifier.isEmpty() || data.systemIdentifier != cluster)
        decline(plan,
                PlanText::tr("%1 is no copy of the data of %2: system identifiers %3 and %4")
                    .arg(where, leader.name, data.systemIdentifier, cluster),
                without);
    else if (!isOfStandby(data) && (&host != &leader || context.initialized))
        decline(plan, PlanText::tr("%1 takes writes, and is not the only one that does or did").arg(where),
                PlanText::tr("if howdahctl give-back was cut, give it again. Else decide which data are right; %1")
                    .arg(without));
    else if (!facts.postgres
             && !context.initialized) // afterwards the step sees to it: a paused Patroni starts no standby
        decline(plan,
                PlanText::tr("no server answers for %1, at port %2").arg(where).arg(context.project.postgres.port),
                facts.file(take_over::open).kind == FileKind::File
                    ? PlanText::tr("on %1: %2, which starts it as before").arg(host.name, take_over::giveBack)
                    : PlanText::tr("start it as before, and set postgres.port to its port"));
}

/// Until the rename, a Patroni of before keeps all that it has.
void refuseToDisplacePatroni(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const FileFact &file = facts.file(context.paths.patroniConfig());
    if (facts.unit(context.paths.patroniUnit()).active == QLatin1String("active")
        || (file.content && dataDirectoryIn(file.content->reveal()) == host.adopt))
        decline(plan,
                PlanText::tr("the Patroni that %1 has already uses the unit or the file of cluster %2")
                    .arg(host.name, context.project.cluster),
                PlanText::tr("give the cluster another name"));
    else if (facts.patroni)
        decline(plan,
                PlanText::tr("the Patroni that %1 has already answers at port %2")
                    .arg(host.name)
                    .arg(context.project.patroni.restPort),
                PlanText::tr("set patroni.rest_port to a free one"));
}

/// Standbys of before may log in as "replicator", and so may others.
void refuseOtherPasswords(const PlanContext &context, const PostgresFacts &server, PlanBuilder &plan)
{
    for (const PasswordRole &account : passwordRoles(context.project)) {
        const Secret password = context.inputs.secrets.value(account.secret); // a check goes without
        const Secret stored = server.passwords.value(account.role);
        if (!account.isOwner && !password.isEmpty() && !stored.isEmpty() && !opensRole(password, account.role, stored))
            decline(plan,
                    PlanText::tr(
                        "the role %1, which Patroni logs in as, is there with a password that the secrets do not have")
                        .arg(account.role),
                    PlanText::tr("deploy with \"howdahctl rotate PROJECT --typed %1\" and type it; or rename that role")
                        .arg(account.secret));
    }
}

void refuseOtherBeginnings(const PlanContext &context, const Host &primary, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(primary);
    const BackupSettings &backup = context.project.backup;
    if (backup.startFromBackup)
        decline(plan,
                PlanText::tr("the cluster cannot begin both with a backup and with the data of %1").arg(primary.name),
                PlanText::tr("take backup.start_from_backup out"));
    if (context.project.os.upgrade)
        decline(plan,
                PlanText::tr("os.upgrade would restart the server of %1 before anybody could take its place")
                    .arg(primary.name),
                PlanText::tr("leave it out, and afterwards: howdahctl update --system"));
    if (primary.tags.noFailover)
        decline(plan, PlanText::tr("%1 is the primary, and with nofailover it would not lead").arg(primary.name),
                PlanText::tr("set that tag after the take-over"));
    if (backup.type != RepositoryType::None && facts.settings
        && !facts.settings->inForce.value(QStringLiteral("archive_library")).value.isEmpty())
        decline(plan, PlanText::tr("%1 archives with a library, beside which pgBackRest cannot").arg(primary.name),
                PlanText::tr("reset archive_library, or leave the section backup out"));
    for (const HostFacts &voter : context.facts) {
        const QString known = voter.patroniKeys ? voter.patroniKeys->initialize : QString();
        if (!known.isEmpty() && known != oldDataOf(context, primary)->systemIdentifier)
            decline(plan, PlanText::tr("etcd on %1 knows another cluster %2").arg(voter.host, context.project.cluster),
                    PlanText::tr("give this one another name"));
    }
}

} // namespace

bool isAdopted(const Project &project)
{
    return std::any_of(project.hosts.begin(), project.hosts.end(),
                       [](const Host &host) { return !host.adopt.isEmpty(); });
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
            platform.haproxyConfig};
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
    if (isAdopted(project))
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
    if (primary == nullptr && !context.initialized && !startsFromBackup(context)) {
        decline(plan,
                PlanText::tr("no host has the data of a primary where its line \"adopt\" says, and the cluster would "
                             "be an empty one"),
                PlanText::tr("is a disk not mounted, or the primary's host missing? howdahctl adopt --check HOST… says "
                             "what is there"));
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
    if (const std::optional<PostgresFacts> &server = context.factsOf(*primary).postgres)
        refuseOtherPasswords(context, *server, plan);
}

} // namespace howdah
