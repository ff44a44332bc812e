#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/pgbackrest/existing_pgbackrest.h"
#include "core/plan/recipes/pgbackrest/former_ciphers.h"
#include "core/plan/recipes/recipes.h"

#include "core/base/task_table.h"
#include "core/plan/recipes/pgbackrest/backup_host_recipe.h"
#include "core/plan/recipes/pgbackrest/repository_change.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/plan/recipes/pgbackrest/repository_trial.h"
#include "core/plan/recipes/pgbackrest/shared_directory.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/backup_host.h"
#include "core/project/backup_options.h"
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

using Sees = std::function<bool(const QJsonObject &stanza)>;

bool anotherSees(const PlanContext &context, const Host &leader, const Repository &repository, const Sees &sees)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return std::any_of(members.begin(), members.end(), [&](const Host *member) {
        return member != &leader && sees(stanzaOf(context.project, context.factsOf(*member), repository.number));
    });
}

QByteArray configText(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    QByteArray repositories;
    for (const Repository &repository : repositoriesOf(project))
        repositories += writableRepositoryConfig(repository, context.inputs.secrets, usesBlockIncremental(context));
    QMap<QString, QString> options = backupOptionLines(project);
    repositories += options.take(QStringLiteral("global")).toUtf8();
    const int cores = context.factsOf(host).cores;
    TemplateValues values;
    values.flags = {{QStringLiteral("second"), project.backup.second.type != RepositoryType::None},
                    {QStringLiteral("backup_host"), hasBackupHost(project)}};
    auto &withoutHost = values.lists[QStringLiteral("without_host")];
    for (const Repository &repository : repositoriesOf(project)) {
        if (repository.type != RepositoryType::Host)
            withoutHost.push_back({{QStringLiteral("number"), QString::number(repository.number)}});
    }
    values.text = {
        {QStringLiteral("repositories"), QString::fromUtf8(repositories.chopped(1))},
        {QStringLiteral("process_max"), QString::number(std::clamp(cores / 2, 1, 8))},
        {QStringLiteral("backup_processes"),
         QString::number(std::max(std::clamp(cores / 2, 1, 8), std::min(cores / 4, 32)))},
        {QStringLiteral("restore_processes"), QString::number(std::clamp(cores, 4, 64))},
        {QStringLiteral("download_processes"), QString::number(walDownloadProcesses(context.factsOf(host)))},
        {QStringLiteral("log_path"), context.backupLogDirectory(host)},
        {QStringLiteral("lock_path"), context.paths.backupLogs(context.dataParent(host))},
        {QStringLiteral("stanza"), project.cluster},
        {QStringLiteral("repository_here"), QLatin1String(ClusterPaths::pgbackrestHere)},
        {QStringLiteral("pg_path"), context.dataDirectory(host)},
        {QStringLiteral("pg_port"), QString::number(project.postgres.port)},
    };
    QString own = options.take(project.cluster); // the stanza's section is the template's last
    for (auto section = options.cbegin(); section != options.cend(); ++section)
        own += QStringLiteral("\n[%1]\n%2").arg(section.key(), section.value());
    return renderTemplate(QStringLiteral("pgbackrest.conf"), values) + own.toUtf8();
}

/// No member got an answer, and the deployment does not change how they ask. The repository's content is then unknown.
bool isUnread(const PlanContext &context, const Host &leader, const Repository &repository)
{
    const auto hasFailed = [&](const Host *member) {
        const HostFacts &facts = context.factsOf(*member);
        return !facts.backupInfoOf(repository.number) && !facts.backupFaultOf(repository.number).isEmpty();
    };
    const FileFact &config = context.factsOf(leader).file(QLatin1String(ClusterPaths::pgbackrestConfig));
    return context.initialized && !isEmptyOnBackupHost(context, repository)
           && std::ranges::all_of(context.project.withRole(Role::Postgres), hasFailed) && config.content
           && config.content->reveal() == configText(context, leader);
}

/// What one member sees in a bucket is there for all. Nothing is created in a repository that is unread.
bool repositoryHas(const PlanContext &context, const Host &leader, const Repository &repository, const Sees &sees)
{
    const HostFacts &facts = context.factsOf(leader);
    const bool isShared = repository.type != RepositoryType::Posix;
    // The leader archives only to the repositories in its own configuration.
    const bool leaderLacksIt =
        repository.number == 2
        && !configuredRepository(facts.file(QLatin1String(ClusterPaths::pgbackrestConfig)), context.project.cluster, 2)
                .isPlaceOf(repository);
    // What an earlier take-over has backed up is cut off from what the old server has written since.
    return isArchivedTo(context) && oldPrimary(context) == nullptr && !leaderLacksIt
           && (isUnread(context, leader, repository) || sees(stanzaOf(context.project, facts, repository.number))
               || (isShared && context.initialized && anotherSees(context, leader, repository, sees)));
}

/// With a stanza, omits the entries from before it was created.
Command diagnoseBackup(const PlanContext &context, const Host &host, const QString &stanza = {})
{
    return Command::script(hostScript("show_backup_logs.sh"),
                           {context.paths.patroniUnit(), context.backupLogDirectory(host), stanza})
        .shownAs(PlanText::tr("show the logs of Patroni and pgBackRest"));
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

void refuseUnsharedDirectory(const PlanContext &context, const Host &leader, const Repository &repository,
                             StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(leader);
    const FileFact &settings = facts.file(QLatin1String(ClusterPaths::pgbackrestConfig));
    if (repository.type == RepositoryType::Posix
        && configuredRepository(settings, context.project.cluster, repository.number).isPlaceOf(repository)
        && facts.backupInfoOf(repository.number) && !isUsable(stanzaOf(context.project, facts, repository.number))
        && anotherSees(context, leader, repository, isUsable))
        step.refuse(
            refusal("repository-not-found",
                    PlanText::tr("the leader %1 cannot see the backups that other members have in %2")
                        .arg(leader.name, repository.path),
                    PlanText::tr("mount the shared directory at that path on %1: otherwise the backups would be "
                                 "split across two repositories")
                        .arg(leader.name)));
}

/// The repository, and the proof that it is archived to. Between the two, PostgreSQL is told to where it has yet to be, and new replicas start.
void planStanza(const PlanContext &context, const Host &leader, PlanBuilder &plan)
{
    const std::vector<Repository> repositories = repositoriesOf(context.project);
    const QString &cluster = context.project.cluster;
    const HostFacts &facts = context.factsOf(leader);
    const bool isThere = std::all_of(repositories.begin(), repositories.end(), [&](const Repository &each) {
        return repositoryHas(context, leader, each, isUsable);
    });
    const auto isDone = [isThere](const HostFacts &) { return isThere; };
    const Command create = createStanza(context.project);
    // If stanza-create holds the lock when the asynchronous archiver starts, the archiver exits, and archive-push waits for it
    // for its whole archive-timeout of 60 s. PostgreSQL then retries, so the check must wait longer than that.
    const Command check = pgbackrestCall(cluster, context.project.postgres.port,
                                         {QStringLiteral("--archive-timeout=100"), QStringLiteral("check")})
                              .within(160s);

    StepBuilder repository(stepId(leader, "repository"), facts, PlanText::tr("Create the backup stanza"));
    StepBuilder step(stepId(leader, "stanza"), facts, PlanText::tr("Verify WAL archiving"));
    repository.needs(sharedDirectorySteps(context) << stepId(leader, "patroni"));
    step.needs({stepId(leader, "patroni"), stepId(leader, "repository"), stepId(leader, "settings")});
    for (const Repository &each : repositories) {
        refuseUnsharedDirectory(context, leader, each, step);
        if (isUnread(context, leader, each) && !isStoppedOnBackupHost(context, each))
            plan.postpone(refusal("host-unreadable",
                                  PlanText::tr("could not read the backups in %1: %2")
                                      .arg(locationText(each), facts.backupFaultOf(each.number)),
                                  advise(PlanText::tr("test the connection to the repository with %1, then try again"),
                                         {taskCommand(TaskId::Check)})));
    }
    // create_stanza.sh can complete an interrupted stanza only in repository 1, which is this one's number in the trial.
    if (repositories.size() > 1 && !repositoryHas(context, leader, repositories.back(), isUsable))
        repository.add(
            Act::always(PlanText::tr("Create stanza %1 in %2").arg(cluster, locationText(repositories.back())),
                        {createTrialStanza(context, leader, repositories.back())}));
    repository.add(Act{PlanText::tr("Create stanza %1 in the repository").arg(cluster), isDone, {create}, {}, {}});
    std::vector<Command> proof{check};
    if (settingsComeFirst(context))
        proof.insert(proof.begin(), awaitArchiving(context, leader));
    step.add(Act{PlanText::tr("Archive one WAL segment as a test"), isDone, proof, {}, {}});
    repository.diagnoseWith(diagnoseBackup(context, leader));
    step.diagnoseWith(diagnoseBackup(context, leader, cluster));
    plan.add(std::move(repository));
    plan.add(std::move(step));
}

/// A standby archives nothing, but its repositories must be ready for its promotion.
void planStandbyStanza(const PlanContext &context, const Host &leader, PlanBuilder &plan)
{
    StepBuilder step(stepId(leader, "repository"), context.factsOf(leader), PlanText::tr("Create the backup stanza"));
    step.needs(sharedDirectorySteps(context) << stepId(leader, "patroni"));
    const auto isThere = [&](const Repository &each) { return repositoryHas(context, leader, each, isUsable); };
    if (!std::ranges::all_of(repositoriesOf(context.project), isThere))
        step.add(Act::always(PlanText::tr("Create stanza %1 in the repository").arg(context.project.cluster),
                             {createStanza(context.project, {QStringLiteral("--no-online")})}));
    step.diagnoseWith(diagnoseBackup(context, leader));
    plan.add(std::move(step));
}

Command firstBackup(const PlanContext &context, const Host &leader, const Repository &repository)
{
    QStringList words{QStringLiteral("--type=full"), QStringLiteral("backup")};
    if (repository.number != 1)
        words.prepend(QStringLiteral("--repo=%1").arg(repository.number));
    Command backup =
        pgbackrestCall(context.project.cluster, context.project.postgres.port, words,
                       {MemberCheckNames::backupProgram, MemberCheckNames{context.project.cluster}.settingsFile()});
    if (repository.type == RepositoryType::Posix)
        return backup;
    return backup.startedBy(hostScript("limit_backup_retries.sh"), {context.dataDirectory(leader)});
}

void planFirstBackup(const PlanContext &context, const Host &leader, const Repository &repository, PlanBuilder &plan)
{
    const bool isThere = repositoryHas(context, leader, repository, [&](const QJsonObject &stanza) {
        return isUsable(stanza) && hasFullBackupSinceAdoption(context, stanza);
    });
    const bool isSecond = repository.number == 2;
    const char *name = isSecond ? "first-backup-repo2" : "first-backup";
    const QString title = isSecond ? PlanText::tr("Take the first full backup to the second repository")
                                   : PlanText::tr("Take the first full backup");
    StepBuilder step(stepId(leader, name), context.factsOf(leader), title);
    step.needs({stepId(leader, "stanza"), stepId(leader, "databases"), stepId(leader, "member-check")});
    if (isSecond) {
        step.needs(stepId(leader, "first-backup"));
        // A member that was promoted without the repository in its configuration would leave a gap after this backup.
        for (const Host *member : context.project.withRole(Role::Postgres))
            step.needs(stepId(*member, "patroni"));
    }
    step.add(Act{title,
                 [isThere](const HostFacts &) { return isThere; },
                 {firstBackup(context, leader, repository).detached(QLatin1String(name)).within(noTimeLimit)},
                 {},
                 {}});
    step.diagnoseWith(diagnoseBackup(context, leader, context.project.cluster));
    plan.add(std::move(step));
}

void removeUnusedFiles(const HostFacts &facts, QStringList paths, StepBuilder &step)
{
    paths.removeIf([&](const QString &path) { return facts.file(path).kind != FileKind::File; });
    if (!paths.isEmpty())
        step.add(Act::always(PlanText::tr("Remove %1").arg(paths.join(QStringLiteral(", "))),
                             {Command::program(QStringList{QStringLiteral("rm"), QStringLiteral("-f")} + paths),
                              Command::program({QStringLiteral("systemctl"), QStringLiteral("daemon-reload")})}));
}

void addSchedule(const PlanContext &context, const Host &host, const Repository &repository, StepBuilder &step)
{
    const QString &cluster = context.project.cluster;
    TemplateValues values;
    values.flags = {{QStringLiteral("second"), repository.number == 2}};
    values.text = {{QStringLiteral("cluster"), cluster},
                   {QStringLiteral("unit"), repository.unitPrefix(cluster)},
                   {QStringLiteral("repository"), QString::number(repository.number)},
                   {QStringLiteral("lock"), context.paths.backupLogs(context.dataParent(host))},
                   {QStringLiteral("data_parent"), context.dataParent(host)},
                   {QStringLiteral("bin_dir"), context.platformOf(host).binDir},
                   {QStringLiteral("pg_port"), QString::number(context.project.postgres.port)}};
    std::vector<ManagedFile> files;
    if (repository.number == 1) {
        const QString root = QStringLiteral("root");
        const QString session =
            QStringLiteral("#!/bin/sh\n# Written by Howdah.\n") + hostScript("in_maintenance_session.sh");
        files.push_back({QLatin1String(ClusterPaths::leadsHere),
                         Secret(renderTemplate(QStringLiteral("leads-here"), {})), root, root, 0755});
        files.push_back({QLatin1String(ClusterPaths::maintenanceSession), Secret(session), root, root, 0755});
    }
    files.push_back({ClusterPaths::unitFile(repository.service(cluster)),
                     Secret(renderTemplate(QStringLiteral("pgbackrest_CLUSTER@.service"), values))});
    QStringList timers;
    QStringList without;
    for (const auto &[type, schedule] : repository.schedules()) {
        const QString timer = repository.timer(cluster, type);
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
    const Files timerFiles{{files.end() - timers.size(), files.end()}};
    const bool timersChange = std::holds_alternative<Change>(timerFiles.check(context.factsOf(host)));
    const bool filesChange = step.add(Files{files});
    if (!timers.isEmpty())
        step.add(Service{.unit = timers.first(),
                         .onChange = timersChange ? OnChange::Restart : OnChange::Nothing,
                         .unitFileChanged = filesChange,
                         .alike = timers.mid(1)});
    QStringList unused;
    for (const QString &timer : without) {
        step.add(StoppedService{timer, PlanText::tr("the project does not schedule this backup type")});
        unused << ClusterPaths::unitFile(timer);
    }
    removeUnusedFiles(context.factsOf(host), unused, step);
}

/// Removes the timers of a second repository that the project no longer has, and any private key that is no longer used.
/// The backups stay in the repository.
void planRepositoryRemoval(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const Project &project = context.project;
    const HostFacts &facts = context.factsOf(host);
    StepBuilder step(stepId(host, "repository-removal"), facts, PlanText::tr("Remove unused repository settings"));
    step.needs(stepId(host, "patroni"));
    const Repository second = repositoryOf(project, 2);
    QStringList unused;
    if (second.type == RepositoryType::None) {
        for (const auto &[type, schedule] : second.schedules()) {
            const QString timer = second.timer(project.cluster, type);
            step.add(StoppedService{timer, PlanText::tr("the project has no second repository")});
            unused << ClusterPaths::unitFile(timer);
        }
        unused << ClusterPaths::unitFile(second.service(project.cluster));
    }
    for (const Repository &repository : {repositoryOf(project, 1), second}) {
        if (repository.type != RepositoryType::Sftp)
            unused << sftpKeyFile(repository);
    }
    removeUnusedFiles(facts, unused, step);
    plan.add(std::move(step));
}

void planSchedule(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    StepBuilder step(stepId(host, "backup-schedule"), context.factsOf(host), PlanText::tr("Schedule backups"));
    // A timer of a member that does not lead, or does not run yet, backs up nothing: the unit's ExecCondition sees to it. So replicas
    // have theirs while they wait for the leader, and the leader when there is a stanza.
    step.needs({stepId(host, "packages"), stepId(host, "patroni-files"), stepId(host, "member-check")});
    step.needs(repositoryChangeSteps(context));
    if (&host == context.leader)
        step.needs(stepId(host, "stanza"));
    for (const Repository &repository : repositoriesOf(context.project))
        addSchedule(context, host, repository, step);
    plan.add(std::move(step));
}

/// Whatever was scheduled before the project gave up its backups would fail from now on.
void planNoSchedule(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    StepBuilder step(stepId(host, "backup-schedule"), context.factsOf(host), PlanText::tr("Disable scheduled backups"));
    for (const QString &timer : backupTimers(context.project))
        step.add(StoppedService{timer, PlanText::tr("backups are disabled in the project")});
    plan.add(std::move(step));
}

} // namespace

bool isArchivedTo(const PlanContext &context)
{
    return presentArchiveCommand(context).isEmpty() || archivesToRepository(context);
}

Command createStanza(const Project &project, const QStringList &options)
{
    const Command plain =
        pgbackrestCall(project.cluster, project.postgres.port, options + QStringList{QStringLiteral("stanza-create")});
    return Command::script(hostScript("create_stanza.sh"),
                           QStringList{QString::number(project.postgres.port), project.cluster} + options)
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
    for (const Repository &repository : repositoriesOf(context.project)) {
        const std::vector<ManagedFile> own =
            repositoryFiles(repository, context.inputs.secrets, caOf(repository, context.inputs));
        // The configuration names these files, and the archiver may read it as soon as it is written.
        files.insert(context.initialized ? files.begin() : files.end(), own.begin(), own.end());
    }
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
    planFormerCiphers(context, plan);
    if (mayBeStandbySite(context)) {
        planStandbyStanza(context, *context.leader, plan);
    } else {
        planStanza(context, *context.leader, plan);
        for (const Repository &repository : repositoriesOf(context.project))
            planFirstBackup(context, *context.leader, repository, plan);
    }
    for (const Host *host : members) {
        refuseExistingPgbackrest(context, *host, plan);
        planSchedule(context, *host, plan);
        planRepositoryRemoval(context, *host, plan);
    }
}

} // namespace howdah
