#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/pgbackrest/existing_pgbackrest.h"
#include "core/plan/recipes/pgbackrest/start_from_backup.h"
#include "core/plan/recipes/recipes.h"

#include "core/project/required_secrets.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/service.h"
#include "core/tools/host_script.h"
#include "core/tools/tool_calls.h"

#include <algorithm>
#include <functional>

namespace howdah {

namespace {

using namespace std::chrono_literals;

// What pgBackRest's `info` says of a stanza (its status code): 0 = ok, 2 = no backup yet. Everything else is no usable stanza.
bool isUsable(const QJsonObject &stanza)
{
    const int code = stanza[QLatin1String("status")][QLatin1String("code")].toInt(-1);
    return code == 0 || code == 2;
}

/// Does the archive go on from what the repository holds? Not when PostgreSQL archived elsewhere, or nowhere, and has made no full backup since.
bool isArchivedTo(const PlanContext &context)
{
    return presentArchiveCommand(context).isEmpty() || archivesToRepository(context);
}

using Sees = std::function<bool(const QJsonObject &stanza)>;

bool anotherSees(const PlanContext &context, const Host &leader, const Sees &sees)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return std::any_of(members.begin(), members.end(), [&](const Host *member) {
        return member != &leader && sees(stanzaOf(context.project, context.factsOf(*member)));
    });
}

/// What one member sees in a bucket is there for all.
bool repositoryHas(const PlanContext &context, const Host &leader, const Sees &sees)
{
    const HostFacts &facts = context.factsOf(leader);
    const bool isShared = context.project.backup.type == RepositoryType::S3;
    // What an earlier take-over has backed up is cut off from what the old server has written since.
    return isArchivedTo(context) && oldPrimary(context) == nullptr
           && (sees(stanzaOf(context.project, facts))
               || (isShared && context.initialized && anotherSees(context, leader, sees)));
}

QByteArray configText(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const BackupSettings &backup = project.backup;
    const bool s3 = backup.type == RepositoryType::S3;
    const bool keys = backup.s3.credentials == S3Credentials::Keys;
    TemplateValues values;
    values.flags = {{QStringLiteral("s3"), s3},
                    {QStringLiteral("posix"), backup.type == RepositoryType::Posix},
                    {QStringLiteral("keys"), keys},
                    {QStringLiteral("instance_role"), !keys}};
    values.text = {
        {QStringLiteral("path"), backup.path},
        {QStringLiteral("retain_days"), QString::number(backup.retainDays)},
        {QStringLiteral("retain_diff"), QString::number(backup.retainDifferential)},
        {QStringLiteral("process_max"), QString::number(std::clamp(context.factsOf(host).cores / 2, 1, 8))},
        {QStringLiteral("log_path"), context.backupLogDirectory(host)},
        {QStringLiteral("lock_path"), context.paths.backupLogs(context.dataParent(host))},
        {QStringLiteral("stanza"), project.cluster},
        {QStringLiteral("repository_here"), QLatin1String(ClusterPaths::pgbackrestHere)},
        {QStringLiteral("pg_path"), context.dataDirectory(host)},
        {QStringLiteral("pg_port"), QString::number(project.postgres.port)},
    };
    if (s3) {
        values.text.insert(QStringLiteral("bucket"), backup.s3.bucket);
        values.text.insert(QStringLiteral("endpoint"), backup.s3.endpoint);
        values.text.insert(QStringLiteral("region"), backup.s3.region);
        values.text.insert(QStringLiteral("uri_style"),
                           backup.s3.uriStyle == S3UriStyle::Path ? QStringLiteral("path") : QStringLiteral("host"));
        if (backup.s3.port != 443)
            values.text.insert(QStringLiteral("storage_port"), QString::number(backup.s3.port));
        if (!context.inputs.backupCa.isEmpty())
            values.text.insert(QStringLiteral("ca_file"), QLatin1String(ClusterPaths::pgbackrestCa));
        if (keys) {
            values.text.insert(QStringLiteral("s3_key"), context.secret(secret_name::s3Key));
            values.text.insert(QStringLiteral("s3_key_secret"), context.secret(secret_name::s3KeySecret));
        }
    }
    if (backup.encrypt)
        values.text.insert(QStringLiteral("cipher_pass"), context.secret(secret_name::repositoryCipher));
    return renderTemplate(QStringLiteral("pgbackrest.conf"), values);
}

Command diagnoseBackup(const PlanContext &context, const Host &host)
{
    return Command::script(
        QStringLiteral("journalctl -u \"$1\" -n 40 --no-pager -o cat; tail -n 40 -- \"$2\"/*.log 2>/dev/null"),
        {context.paths.patroniUnit(), context.backupLogDirectory(host)});
}

/// Patroni hands new settings over in its next round. Where archive_mode is off, the check says so.
Command awaitArchiving(const PlanContext &context, const Host &leader)
{
    return Command::script(hostScript("await_archive_command.sh"),
                           {context.platformOf(leader).binDir, QString::number(context.project.postgres.port)})
        .as(QStringLiteral("postgres"))
        .within(120s)
        .shownAs(PlanText::tr("poll SHOW archive_command until it uses pgBackRest"));
}

/// The repository, and the proof that it is archived to. Between the two, PostgreSQL is told to where it has yet to be, and new replicas start.
void planStanza(const PlanContext &context, const Host &leader, PlanBuilder &plan)
{
    const BackupSettings &backup = context.project.backup;
    const QString &cluster = context.project.cluster;
    const HostFacts &facts = context.factsOf(leader);
    const bool isThere = repositoryHas(context, leader, isUsable);
    const auto isDone = [isThere](const HostFacts &) { return isThere; };
    const Command create = createStanza(context.project);
    const Command check = pgbackrestCall(context.project.cluster, {QStringLiteral("check")}).within(120s);

    StepBuilder repository(stepId(leader, "repository"), facts, PlanText::tr("Create the backup stanza"));
    StepBuilder step(stepId(leader, "stanza"), facts, PlanText::tr("Verify WAL archiving"));
    repository.needs(stepId(leader, "patroni"));
    step.needs({stepId(leader, "patroni"), stepId(leader, "repository"), stepId(leader, "settings")});
    const FileFact &settings = facts.file(QLatin1String(ClusterPaths::pgbackrestConfig));
    if (backup.type == RepositoryType::Posix && configuredRepository(settings, cluster).isPlaceOf(backup)
        && facts.backupInfo && !isUsable(stanzaOf(context.project, facts)) && anotherSees(context, leader, isUsable))
        step.refuse(Error{ErrorKind::Blocked,
                          PlanText::tr("the leader %1 cannot see the backups that other members have in %2")
                              .arg(leader.name, backup.path),
                          PlanText::tr("mount the shared directory at that path on %1: otherwise the backups would be "
                                       "split across two repositories")
                              .arg(leader.name),
                          {}});
    repository.add(Act{PlanText::tr("Create stanza %1 in the repository").arg(cluster), isDone, {create}, {}, {}});
    std::vector<Command> proof{check};
    if (settingsComeFirst(context))
        proof.insert(proof.begin(), awaitArchiving(context, leader));
    step.add(Act{PlanText::tr("Archive one WAL segment as a test"), isDone, proof, {}, {}});
    repository.diagnoseWith(diagnoseBackup(context, leader));
    step.diagnoseWith(diagnoseBackup(context, leader));
    plan.add(std::move(repository));
    plan.add(std::move(step));
}

/// With its default retries, pgBackRest before 2.57 takes thirty minutes to fail when the bucket is unreachable. The backup of a new, empty cluster
/// is cheap to repeat, so it fails early. A backup of existing data may run for hours and must outlast a short outage.
QStringList firstBackupWords(const PlanContext &context)
{
    QStringList words{QStringLiteral("--type=full"), QStringLiteral("backup")};
    const bool isEmpty = !context.initialized && !context.project.hasAdoptedHost() && !startsFromBackup(context);
    if (context.project.backup.type == RepositoryType::S3 && isEmpty)
        words = QStringList{QStringLiteral("--io-timeout=15"), QStringLiteral("--job-retry=0")} + words;
    return words;
}

void planFirstBackup(const PlanContext &context, const Host &leader, PlanBuilder &plan)
{
    const bool isThere = repositoryHas(context, leader, [&](const QJsonObject &stanza) {
        return isUsable(stanza) && hasFullBackupSinceAdoption(context, stanza);
    });
    StepBuilder step(stepId(leader, "first-backup"), context.factsOf(leader),
                     PlanText::tr("Take the first full backup"));
    step.needs({stepId(leader, "stanza"), stepId(leader, "databases")});
    step.add(Act{PlanText::tr("Take the first full backup"),
                 [isThere](const HostFacts &) { return isThere; },
                 {pgbackrestCall(context.project.cluster, firstBackupWords(context))
                      .detached(QStringLiteral("first-backup"))
                      .within(24h)},
                 {},
                 {}});
    step.diagnoseWith(diagnoseBackup(context, leader));
    plan.add(std::move(step));
}

void planSchedule(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const BackupSettings &backup = context.project.backup;
    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), context.project.cluster},
                   {QStringLiteral("data_parent"), context.dataParent(host)},
                   {QStringLiteral("bin_dir"), context.platformOf(host).binDir},
                   {QStringLiteral("pg_port"), QString::number(context.project.postgres.port)}};

    StepBuilder step(stepId(host, "backup-schedule"), context.factsOf(host), PlanText::tr("Schedule backups"));
    // A timer of a member that does not lead, or does not run yet, backs up nothing: the unit's ExecCondition sees to it. So replicas
    // have theirs while they wait for the leader, and the leader when there is a stanza.
    step.needs({stepId(host, "packages"), stepId(host, "patroni-files")});
    if (&host == context.leader)
        step.needs(stepId(host, "stanza"));
    std::vector<ManagedFile> files = {{QLatin1String(ClusterPaths::leadsHere),
                                       Secret(renderTemplate(QStringLiteral("leads-here"), {})), QStringLiteral("root"),
                                       QStringLiteral("root"), 0755},
                                      {ClusterPaths::unitFile(context.paths.backupService()),
                                       Secret(renderTemplate(QStringLiteral("pgbackrest_CLUSTER@.service"), values))}};
    QStringList timers;
    QStringList without;
    for (const auto &[type, schedule] : {std::pair{QStringLiteral("full"), backup.fullSchedule},
                                         std::pair{QStringLiteral("diff"), backup.differentialSchedule}}) {
        const QString timer = context.paths.backupTimer(type);
        if (schedule.isEmpty()) {
            without << timer;
            continue;
        }
        values.text.insert(QStringLiteral("type"), type);
        values.text.insert(QStringLiteral("schedule"), schedule);
        files.push_back({ClusterPaths::unitFile(timer),
                         Secret(renderTemplate(QStringLiteral("pgbackrest_CLUSTER_TYPE.timer"), values))});
        timers << timer;
    }
    const bool filesChange = step.add(Files{files});
    if (!timers.isEmpty())
        step.add(Service{.unit = timers.first(),
                         .onChange = filesChange ? OnChange::Restart : OnChange::Nothing,
                         .unitFileChanged = filesChange,
                         .alike = timers.mid(1)});
    for (const QString &timer : without)
        step.add(StoppedService{timer, PlanText::tr("the project does not schedule this backup type")});
    plan.add(std::move(step));
}

/// Whatever was scheduled before the project gave up its backups would fail from now on.
void planNoSchedule(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    StepBuilder step(stepId(host, "backup-schedule"), context.factsOf(host), PlanText::tr("Disable scheduled backups"));
    for (const char *type : {"full", "diff"})
        step.add(StoppedService{context.paths.backupTimer(QLatin1String(type)),
                                PlanText::tr("backups are disabled in the project")});
    plan.add(std::move(step));
}

} // namespace

Command createStanza(const Project &project, const QStringList &options)
{
    const Command plain = pgbackrestCall(project.cluster, options + QStringList{QStringLiteral("stanza-create")});
    return Command::script(hostScript("create_stanza.sh"), QStringList{project.cluster} + options)
        .as(QStringLiteral("postgres"))
        .within(120s)
        .shownAs(PlanText::tr("%1 (adds backup.info if an earlier attempt was interrupted)").arg(plain.display()));
}

std::vector<ManagedFile> backupFiles(const PlanContext &context, const Host &host)
{
    if (context.project.backup.type == RepositoryType::None)
        return {};
    const QString postgres = QStringLiteral("postgres");
    std::vector<ManagedFile> files = {
        {QLatin1String(ClusterPaths::pgbackrestHere), Secret(renderTemplate(QStringLiteral("pgbackrest-here"), {})),
         QStringLiteral("root"), QStringLiteral("root"), 0755},
        {QLatin1String(ClusterPaths::spareWal), Secret(renderTemplate(QStringLiteral("spare-wal"), {})),
         QStringLiteral("root"), QStringLiteral("root"), 0755},
        {context.paths.backupLogRotation(),
         Secret(renderTemplate(QStringLiteral("logrotate_CLUSTER"),
                               {{{QStringLiteral("log_path"), context.backupLogDirectory(host)}}, {}, {}}))},
        {stagesBackupConfig(context, host) ? take_over::stagedBackupConfig
                                           : QLatin1String(ClusterPaths::pgbackrestConfig),
         Secret(configText(context, host)), postgres, postgres, 0600}};
    if (!context.inputs.backupCa.isEmpty())
        files.push_back({QLatin1String(ClusterPaths::pgbackrestCa), Secret(context.inputs.backupCa)});
    return files;
}

void planBackups(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    if (context.project.backup.type == RepositoryType::None || context.leader == nullptr) {
        for (const Host *host : members)
            planNoSchedule(context, *host, plan);
        return;
    }
    planStanza(context, *context.leader, plan);
    planFirstBackup(context, *context.leader, plan);
    for (const Host *host : members) {
        refuseExistingPgbackrest(context, *host, plan);
        planSchedule(context, *host, plan);
    }
}

} // namespace howdah
