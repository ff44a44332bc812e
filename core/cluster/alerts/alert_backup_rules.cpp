#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/member_report.h"
#include "core/facts/live/repository_access.h"
#include "core/project/backup_options.h"
#include "core/project/calendar.h"
#include "core/project/repositories.h"

#include <algorithm>

namespace howdah {

namespace {

/// Seconds until what waits fills the disk, if it goes on growing as since the oldest of it; absent = it does not grow.
std::optional<qint64> timeLeft(const HostFacts &facts, qint64 waits)
{
    if (facts.control.isEmpty())
        return std::nullopt;
    const auto &links = facts.control.first().links;
    const auto wal = std::ranges::find_if(links, &DataLink::isWal);
    const Mount *mount = mountOf(wal == links.end() ? facts.control.firstKey() : wal->resolved, facts);
    // The oldest file was complete when the wait began, and a few files give no reliable rate.
    const int files = facts.live->waitingToArchive.value_or(0);
    if (mount == nullptr || waits <= 0 || facts.live->waitingBytes <= 0 || files < 4)
        return std::nullopt;
    const double written = static_cast<double>(facts.live->waitingBytes) * (files - 1) / files;
    return static_cast<qint64>(static_cast<double>(mount->available) / written * static_cast<double>(waits));
}

/// pgBackRest may hang for as long as it likes without failing: what counts is how long a file waits.
QString wayToArchive(const Project &project, const QString &host, const HostFacts &facts)
{
    if (project.backup.type == RepositoryType::None)
        return AlertText::tr(
                   "Check the PostgreSQL log on %1 for the error of archive_command, which must work on every member.")
            .arg(host);
    for (auto file = facts.files.cbegin(); file != facts.files.cend(); ++file) {
        if (file.key().endsWith(QLatin1String(".stop")) && file->kind == FileKind::File)
            return AlertText::
                tr("pgBackRest was disabled on %1 with “pgbackrest stop”; to enable it again, remove the stop file: %2")
                    .arg(host, file.key());
    }
    return AlertText::tr("Check the pgBackRest log on %1, and the repository.").arg(host);
}

/// With two repositories, the one that holds up archiving: it cannot be read, or its WAL ends earlier. 0 = neither or both.
int stalledRepository(const ClusterStatus &status)
{
    if (!status.secondRepository)
        return 0;
    const RepositoryStatus first = status.repository(1);
    const RepositoryStatus second = status.repository(2);
    if (first.read != second.read)
        return first.read ? 2 : 1;
    if (first.archivedTo == second.archivedTo)
        return 0;
    return first.archivedTo < second.archivedTo ? 1 : 2;
}

void nameStalledRepository(const Project &project, int stalled, const SeparateArchiving &separate, Alert &alert)
{
    alert.cause = AlertText::tr("repository %1 (%2) is not receiving WAL; pg_wal grows until both repositories "
                                "have every WAL file")
                      .arg(QString::number(stalled), locationText(repositoryOf(project, stalled)));
    if (!separate.error.isEmpty())
        alert.cause += QStringLiteral(" (%1)").arg(separate.error);
    if (separate.completeUntil > 0)
        alert.what += u' '
                      + AlertText::tr("Repository %1 has the WAL up to %2.")
                            .arg(3 - stalled)
                            .arg(momentText(QDateTime::fromSecsSinceEpoch(separate.completeUntil)));
    alert.next = AlertText::tr("Restore access to that repository, or remove it from the project and deploy if the "
                               "outage will outlast the free space.");
}

void addArchiving(const AlertSight &sight, const QString &host, const HostFacts &facts, std::vector<Alert> &found)
{
    const LivePostgres &live = *facts.live;
    const qint64 now = facts.clock / 1000; // of the host, as the other times are
    const qint64 waits = live.waitingSince > 0 ? now - live.waitingSince : 0;
    const bool fails = !live.failedWal.isEmpty();
    const SeparateArchiving separate = memberReport(sight.input.project.cluster, facts).separate;
    if (live.inRecovery || (!fails && waits < sight.limits.archivingLate))
        return;
    const int files = live.waitingToArchive.value_or(0);
    const QString size = live.waitingBytes > 0 ? bytesText(live.waitingBytes) : QString();
    QString what = fails && files > 0
                       ? AlertText::tr("%1 could not archive %2; %3 WAL files are waiting to be archived.")
                             .arg(host, live.failedWal)
                             .arg(files)
                   : fails ? AlertText::tr("%1 could not archive %2.").arg(host, live.failedWal)
                           : AlertText::tr("%1: %2 WAL files (%3) are waiting to be archived, the oldest for %4.")
                                 .arg(host)
                                 .arg(files)
                                 .arg(size, spanText(waits));
    constexpr qint64 day = 86400;
    const std::optional<qint64> left = timeLeft(facts, waits);
    const bool fillsSoon = left && *left < day;
    if (left && *left < 30 * day)
        what += QLatin1Char(' ') + AlertText::tr("At this rate, the disk will be full in %1.").arg(spanText(*left));
    const bool stands = fails || now - live.archivedAt >= sight.limits.archivingLate;
    Alert alert =
        alertOn(host, AlertKind::Archiving, stands || fillsSoon ? AlertLevel::Problem : AlertLevel::Warning, what,
                fails ? AlertText::tr(
                    "changes after the last archived WAL file cannot be restored, and the WAL disk is filling up")
                : stands ? AlertText::tr("archive_command is blocked because the repository is not responding; changes "
                                         "after the last archived WAL file cannot be restored")
                         : AlertText::tr("WAL is being generated faster than it can be archived"),
                wayToArchive(sight.input.project, host, facts));
    if (const int stalled = separate.down != 0 ? separate.down : stalledRepository(sight.input.status);
        stalled != 0 && stands)
        nameStalledRepository(sight.input.project, stalled, separate, alert);
    alert.since = QDateTime::fromSecsSinceEpoch(!fails                ? live.waitingSince
                                                : live.archivedAt > 0 ? live.archivedAt
                                                                      : live.failedAt,
                                                Qt::UTC);
    found.push_back(alert);
}

/// A timer that is there and does not run. Those of replicas wait for the day on which they lead.
void addTimers(const Project &project, const HostFacts &facts, std::vector<Alert> &found)
{
    const QString prefix = QStringLiteral("pgbackrest_%1_").arg(project.cluster);
    for (auto unit = facts.units.cbegin(); unit != facts.units.cend(); ++unit) {
        const bool isTimer = unit.key().startsWith(prefix) && unit.key().endsWith(QLatin1String(".timer"));
        if (!isTimer || unit->load != QLatin1String("loaded") || unit->active == QLatin1String("active"))
            continue;
        found.push_back(
            alertOn(facts.host, AlertKind::BackupTimer, AlertLevel::Warning,
                    AlertText::tr("Backups: timer %1 is inactive on %2.").arg(unit.key(), facts.host),
                    AlertText::tr("these scheduled backups do not run while %1 is the leader").arg(facts.host),
                    byDeploying(AlertText::tr("Deploy again to enable it."))));
        found.back().subject = facts.host + unit.key();
    }
}

/// A member that cannot read a repository that another member can read. On the leader, failed archiving is a separate problem.
void addMemberAccess(const ClusterStatus &status, int number, const HostFacts &facts, std::vector<Alert> &found)
{
    const QString fault = repositoryFaultOn(facts, status.cluster, number);
    if (fault.isEmpty() || !status.repositoryRead)
        return;
    found.push_back(alertOn(
        facts.host, AlertKind::RepositoryUnreadable, AlertLevel::Warning,
        AlertText::tr("Backups: %1 cannot read the repository: %2.").arg(facts.host, fault),
        AlertText::tr("archiving and backups fail while this member is the leader, and it cannot run a restore"),
        byDeploying(AlertText::tr("Deploy to restore the host's pgBackRest configuration, and check its instance role, "
                                  "route or mount if the error persists."))));
}

/// The last time at which a backup of these types should have begun.
std::optional<QDateTime> due(const QString &schedule, const QDateTime &now)
{
    const std::optional<CalendarEvent> event = parseCalendar(schedule);
    return event ? lastDue(*event, now) : std::nullopt;
}

/// Any backup does for a differential or incremental one that was due.
void addOverdueBackups(const AlertSight &sight, const Repository &repository, const std::vector<BackupStatus> &backups,
                       std::vector<Alert> &found)
{
    const QMap<QString, QString> texts{
        {QStringLiteral("full"),
         AlertText::tr("Backups: the full backup scheduled for %1 was missed; the last backup finished at %2.")},
        {QStringLiteral("diff"),
         AlertText::tr(
             "Backups: the differential backup scheduled for %1 was missed; the last backup finished at %2.")},
        {QStringLiteral("incr"),
         AlertText::tr(
             "Backups: the incremental backup scheduled for %1 was missed; the last backup finished at %2.")}};
    for (const auto &scheduled : repository.schedules()) {
        const QString &type = scheduled.first;
        const std::optional<QDateTime> when =
            due(scheduled.second, sight.input.now.addSecs(-sight.limits.backupOverdueHours * 3600LL));
        if (!when)
            continue;
        const qint64 earliest = when->toSecsSinceEpoch() - timeZoneSlack;
        const bool made = std::ranges::any_of(backups, [&](const BackupStatus &backup) {
            return !backup.failed && backup.stopped >= earliest && (type != u"full" || backup.type == type);
        });
        if (made)
            continue;
        const QString last = momentText(QDateTime::fromSecsSinceEpoch(backups.back().stopped));
        Alert alert =
            alertOn({}, AlertKind::BackupOverdue, AlertLevel::Warning, texts[type].arg(momentText(*when), last), {},
                    AlertText::tr("Check the backup timer’s log on the leader, or take a backup now."));
        alert.subject = type;
        alert.since = *when;
        found.push_back(alert);
    }
}

/// `status`: of this repository only.
void addRepository(const AlertSight &sight, const Repository &repository, const ClusterStatus &status,
                   std::vector<Alert> &found)
{
    const std::vector<BackupStatus> &backups = status.backups;
    if (const QString &fault = status.repositoryFault; !fault.isEmpty()) {
        const bool answered =
            std::any_of(sight.input.facts.begin(), sight.input.facts.end(),
                        [&](const HostFacts &facts) { return facts.backupInfoOf(repository.number).has_value(); });
        found.push_back(alertOn({}, AlertKind::RepositoryUnreadable,
                                answered ? AlertLevel::Problem : AlertLevel::Unknown,
                                AlertText::tr("Backups: could not read the repository: %1.").arg(fault),
                                AlertText::tr("the available backups are unknown"),
                                withCommand(AlertText::tr("Test the connection to the repository, and its key."),
                                            taskCommand(TaskId::Check, "PROJECT"))));
        return;
    }
    if (!status.repositoryRead) // not asked yet
        return;
    if (backups.empty()) {
        found.push_back(alertOn(
            {}, AlertKind::BackupMissing, AlertLevel::Problem,
            status.earlierBackups.empty() ? AlertText::tr("Backups: no backup has been taken yet.")
                                          : AlertText::tr("Backups: there is none since the major version has changed; "
                                                          "earlier ones can be restored only as a copy."),
            {}, AlertText::tr("Take a backup now; archived WAL cannot be restored without a base backup.")));
        return;
    }
    if (backups.back().failed) {
        Alert alert =
            alertOn({}, AlertKind::BackupDamaged, AlertLevel::Problem,
                    AlertText::tr("Backups: the newest backup, %1, contains pages with checksum errors.")
                        .arg(backups.back().label),
                    AlertText::tr("data on the leader’s disk is corrupt, and older backups will eventually expire"),
                    AlertText::tr("Check the pgBackRest log for the affected files, and keep the last good backup."));
        alert.since = QDateTime::fromSecsSinceEpoch(backups.back().stopped, Qt::UTC);
        found.push_back(alert);
    }
    // The expiry at the end of a backup only warns.
    const QString expires = backupOption(sight.input.project, QStringLiteral("backup"), QStringLiteral("expire-auto"));
    const auto damaged =
        std::ranges::find_if(backups, [](const BackupStatus &one) { return one.failed && one.type == u"full"; });
    if (!backups.back().failed && damaged != backups.end() && damaged != backups.begin()
        && (expires == u"n" || expires == u"false"))
        found.push_back(alertOn(
            {}, AlertKind::BackupDamaged, AlertLevel::Warning,
            AlertText::tr(
                "Backups: %1 contains pages with checksum errors, which can block the expiry of older backups.")
                .arg(damaged->label),
            AlertText::tr(
                "expire-auto is off, and from pgBackRest 2.60 on, expire refuses to make it the oldest backup"),
            AlertText::tr(
                "When you no longer need the older backups, run pgbackrest expire with --no-checksum-page-error.")));
    // The first backup of a cluster precedes its replicas.
    if (sight.input.project.backup.fromReplica && backups.size() > 1 && !backups.back().fallback.isEmpty())
        found.push_back(
            alertOn({}, AlertKind::BackupFallback, AlertLevel::Notice,
                    AlertText::tr("Backups: %1 was read on the leader, not on a replica.").arg(backups.back().label),
                    backups.back().fallback,
                    AlertText::tr("Check that a replica streams, and has the leader’s version of pgBackRest.")));
    addOverdueBackups(sight, repository, backups, found);
}

} // namespace

void addForRepository(const Project &project, int number, const std::vector<Alert> &own, std::vector<Alert> &found)
{
    for (Alert alert : own) {
        if (project.backup.second.type != RepositoryType::None)
            alert.what += QLatin1Char(' ')
                          + AlertText::tr("This concerns repository %1 (%2).")
                                .arg(QString::number(number), locationText(repositoryOf(project, number)));
        if (number == 2)
            alert.subject.prepend(QLatin1String("repo2/"));
        found.push_back(std::move(alert));
    }
}

void addBackupAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    const AlertInput &input = sight.input;
    for (auto facts = input.facts.cbegin(); facts != input.facts.cend(); ++facts) {
        if (facts->live) // without a repository, the DBA may have an archive_command
            addArchiving(sight, facts.key(), *facts, found);
    }
    if (input.project.backup.type == RepositoryType::None)
        return;
    for (const HostFacts &facts : input.facts)
        addTimers(input.project, facts, found);
    for (const Repository &repository : repositoriesOf(input.project)) {
        const ClusterStatus status = input.status.withOnlyRepository(repository.number);
        std::vector<Alert> own;
        for (const HostFacts &facts : input.facts)
            addMemberAccess(status, repository.number, facts, own);
        addRepository(sight, repository, status, own);
        addForRepository(input.project, repository.number, own, found);
    }
}

} // namespace howdah
