#include "core/project/backup_options.h"
#include "core/project/calendar.h"
#include "core/project/rules/rules.h"
#include "core/project/target/earlier_repository.h"

#include <QRegularExpression>

namespace howdah::rules {

namespace {

void checkSchedule(const QString &schedule, const QString &field, Findings &findings)
{
    static const QRegularExpression characters(QStringLiteral(R"(\A[A-Za-z0-9*,.:/~_+ -]+\z)"));
    static const QRegularExpression meaning(
        QStringLiteral(R"([0-9*]|\A\s*(minutely|hourly|daily|weekly|monthly|quarterly|semiannually|yearly|annually)\b|)"
                       R"(\b(mon|tue|wed|thu|fri|sat|sun))"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression cron(QStringLiteral(R"(\A\s*([0-9*,/-]+\s+){4}[0-9*,/A-Za-z-]+\s*\z)"));
    if (schedule.isEmpty())
        return;
    if (cron.match(schedule).hasMatch())
        findings.problem("schedule", field,
                         Text::tr("\"%1\" is a cron expression, not a systemd calendar event").arg(schedule),
                         Text::tr("Use systemd calendar syntax, such as \"Sun *-*-* 01:00:00\", and test it with "
                                  "systemd-analyze calendar."));
    else if (!characters.match(schedule).hasMatch() || !meaning.match(schedule).hasMatch())
        findings.problem("schedule", field, Text::tr("\"%1\" is not a valid systemd calendar event").arg(schedule),
                         Text::tr("Use systemd calendar syntax, such as \"Sun *-*-* 01:00:00\", and test it with "
                                  "systemd-analyze calendar."));
    else if (!parseCalendar(schedule))
        findings.warning("schedule-unusual", field,
                         Text::tr("could not verify that \"%1\" is a valid systemd calendar event").arg(schedule),
                         Text::tr("Test the schedule on a host: systemd-analyze calendar \"%1\".").arg(schedule));
}

void checkRetention(const Repository &backup, Findings &findings)
{
    const QString oneOrMore = Text::tr("Use 1 or more.");
    if (backup.retainDays < 1)
        findings.problem("retention", backup.key("retain_days"),
                         Text::tr("invalid backup retention period: %1 days").arg(backup.retainDays), oneOrMore);
    if (backup.retainDifferential < 1)
        findings.problem(
            "retention", backup.key("retain_differential"),
            Text::tr("invalid number of differential backups to retain: %1").arg(backup.retainDifferential), oneOrMore);
}

void checkSchedules(const Repository &backup, Findings &findings)
{
    checkSchedule(backup.fullSchedule, backup.key("full_schedule"), findings);
    checkSchedule(backup.differentialSchedule, backup.key("differential_schedule"), findings);
    checkSchedule(backup.incrementalSchedule, backup.key("incremental_schedule"), findings);
    if (!backup.fullSchedule.isEmpty())
        return;
    findings.warning("no-schedule", backup.key("full_schedule"),
                     backup.differentialSchedule.isEmpty() && backup.incrementalSchedule.isEmpty()
                         ? Text::tr("no backups are scheduled, so WAL accumulates in the repository")
                         : Text::tr("no full backups are scheduled, so the first full backup never expires"),
                     Text::tr("Set a schedule, such as \"Sun *-*-* 01:00:00\"."));
}

void checkSecondRepository(const Project &project, Findings &findings)
{
    const BackupSettings &backup = project.backup;
    const bool hasSecond = backup.second.type != RepositoryType::None;
    if (backup.startFromRepository != 1 && (backup.startFromRepository != 2 || !hasSecond))
        findings.problem("start-from-repository", QStringLiteral("backup.start_from_repository"),
                         Text::tr("the project has no repository %1").arg(backup.startFromRepository),
                         Text::tr("Use 1, or 2 for the repository in backup.second."));
    if (!hasSecond)
        return;
    // pgBackRest would take one repository inside another for files that do not belong there.
    const Repository first = repositoryOf(project, 1);
    Repository atFirstPath = repositoryOf(project, 2);
    atFirstPath.path = backup.path;
    const auto isInside = [](const QString &path, const QString &parent) {
        return isBelowOrEqual(path, parent + QStringLiteral("/archive"))
               || isBelowOrEqual(path, parent + QStringLiteral("/backup"));
    };
    const bool isNested = isSameLocation(first, atFirstPath)
                          && (isInside(backup.path, backup.second.path) || isInside(backup.second.path, backup.path));
    if (backup.type == RepositoryType::None)
        findings.problem("second-repository", QStringLiteral("backup.second.type"),
                         Text::tr("the project has a second repository but no first one"),
                         Text::tr("Move the settings of backup.second to backup."));
    else if (isSameLocation(first, repositoryOf(project, 2)) || isNested)
        findings.problem("second-repository", QStringLiteral("backup.second.path"),
                         Text::tr("the second repository is in the same location as the first"),
                         Text::tr("Use another store, preferably at another site or provider."));
}

void checkEarlierRepository(const Project &project, Findings &findings)
{
    const EarlierRepository &earlier = project.backup.startFrom;
    const Repository repository = repositoryOf(project, project.backup.startFromRepository);
    if (!earlier.isSet() || !project.backup.startFromBackup)
        return;
    if (const std::optional<Error> error = refusalOfEarlier(repository, earlier))
        findings.problem("start-from-earlier",
                         refusalOfEarlier(repository, {earlier.path}) ? QStringLiteral("backup.start_from_path")
                                                                      : QStringLiteral("backup.start_from_time"),
                         error->what, error->hint);
    else if (!hasNewPath(repository, earlier))
        findings.problem("start-from-earlier", QStringLiteral("backup.start_from_path"),
                         Text::tr("new backups would be written to the path that is restored from"),
                         Text::tr("Set backup.start_from_path to the former path, and %1 to a new one.")
                             .arg(repository.key("path")));
}

void checkRestoreTest(const Project &project, Findings &findings)
{
    constexpr qsizetype longestSql = 8000; // it is passed in one argument
    const RestoreTestSettings &test = project.backup.test;
    checkSchedule(test.schedule, QStringLiteral("backup.test.schedule"), findings);
    const Host *host = project.findHost(test.host);
    if (!test.host.isEmpty() && (host == nullptr || !host->has(Role::Postgres)))
        findings.problem(
            "restore-test", QStringLiteral("backup.test.host"),
            Text::tr("the restore test host \"%1\" is not a PostgreSQL host of the project").arg(test.host),
            Text::tr("Name a host that has the role postgres, or leave the setting empty."));
    if (test.sql.toUtf8().size() > longestSql || test.sql.contains(QChar::Null))
        findings.problem("restore-test", QStringLiteral("backup.test.sql"),
                         Text::tr("the SQL of the restore test is longer than %1 bytes or contains a null character")
                             .arg(longestSql),
                         Text::tr("Create a function in the database, and call it here."));
    if (test.database.isEmpty() || test.database.toUtf8().size() > 63 || test.database.contains(QChar::Null))
        findings.problem("restore-test", QStringLiteral("backup.test.database"),
                         Text::tr("\"%1\" is not a valid database name").arg(test.database),
                         Text::tr("Name the database in which backup.test.sql runs."));
}

void checkLargeDatabaseSettings(const Project &project, Findings &findings)
{
    static const QRegularExpression directory(QStringLiteral(R"(\A(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+\z)"));
    const BackupSettings &backup = project.backup;
    for (const Error &error : refusedBackupOptions(project))
        findings.problem("backup-option", QStringLiteral("backup.options"), error.what, error.hint);
    if (backup.fromReplica && !project.security.tls)
        findings.problem("backup-from-replica", QStringLiteral("backup.from_replica"),
                         Text::tr("backups from a replica require the cluster's certificates"),
                         Text::tr("Turn on security.tls, or take the backups on the leader."));
    if (!backup.test.directory.isEmpty() && !directory.match(backup.test.directory).hasMatch())
        findings.problem("restore-test", QStringLiteral("backup.test.directory"),
                         Text::tr("\"%1\" is not a valid directory for restore tests").arg(backup.test.directory),
                         Text::tr("Use an absolute path of letters, digits, dots, hyphens and underscores."));
    if (backup.restoreObjectiveMinutes > 0 && backup.test.schedule.isEmpty())
        findings.warning("restore-objective", QStringLiteral("backup.restore_objective_minutes"),
                         Text::tr("the restore time is measured by restore tests, but none are scheduled"),
                         Text::tr("Set backup.test.schedule."));
}

} // namespace

void checkBackup(const Project &project, Findings &findings)
{
    const BackupSettings &backup = project.backup;
    checkSecondRepository(project, findings);
    if (backup.type == RepositoryType::None && !backup.isDeclined) {
        findings.problem(
            backupUnansweredRule, QStringLiteral("backup.type"),
            Text::tr("the project does not say where backups are stored"),
            Text::tr("Set backup.type to s3, host, azure, sftp or posix, or to none for a cluster without backups."));
        return;
    }
    if (backup.type == RepositoryType::None) {
        const bool isDescribed = !backup.s3.bucket.isEmpty();
        findings.warning(
            "no-backup", QStringLiteral("backup.type"),
            isDescribed ? Text::tr("backups are disabled: backup.s3 is configured, but backup.type is not s3")
                        : Text::tr("backups are disabled: replicas do not protect against accidental data changes"),
            isDescribed ? Text::tr("Set backup.type to s3.")
                        : Text::tr("Set backup.type to a bucket (s3) or a shared directory (posix)."));
        return;
    }
    for (const Repository &repository : repositoriesOf(project)) {
        checkRepositoryLocation(project, repository, findings);
        checkRetention(repository, findings);
        checkSchedules(repository, findings);
    }
    checkEarlierRepository(project, findings);
    checkRestoreTest(project, findings);
    checkLargeDatabaseSettings(project, findings);
}

} // namespace howdah::rules
