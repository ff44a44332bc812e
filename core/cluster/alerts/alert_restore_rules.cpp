#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"
#include "core/cluster/status/promotion_rule.h"

#include <algorithm>

namespace howdah {

namespace {

Advice takeFullBackup(int repository)
{
    return withCommand(
        AlertText::tr("Take a full backup now."),
        taskCommand(TaskId::Backup, repository == 2 ? "PROJECT --type full --repo 2" : "PROJECT --type full"));
}

void addMissingWal(const ArchiveCheck &archive, int repository, std::vector<Alert> &found)
{
    if (archive.backupDiverged)
        found.push_back(
            alertOn({}, AlertKind::ArchiveGap, AlertLevel::Problem,
                    AlertText::tr("Backups: the newest backup, %1, is not in the history of the cluster's timeline %2.")
                        .arg(archive.backup)
                        .arg(archive.timeline),
                    AlertText::tr("this backup cannot be recovered to the current state of the cluster"),
                    takeFullBackup(repository)));
    if (archive.missing.count > 0)
        found.push_back(alertOn(
            {}, AlertKind::ArchiveGap, AlertLevel::Problem,
            AlertText::tr("Backups: WAL file %1 is missing from the archive (%2 missing since backup %3).")
                .arg(archive.missing.first)
                .arg(archive.missing.count)
                .arg(archive.backup),
            AlertText::tr("a restore stops at the gap and loses all later transactions"), takeFullBackup(repository)));
    if (archive.partial) {
        found.push_back(alertOn(
            {}, AlertKind::CheckIncomplete, AlertLevel::Notice,
            AlertText::tr("Backups: not all WAL has been checked for gaps yet."),
            AlertText::tr("more than 128 GiB of WAL has been written since backup %1").arg(archive.backup),
            AlertText::tr(
                "Take incremental backups, which also shorten a restore; each check covers up to 96 GiB more.")));
        found.back().subject = QStringLiteral("wal");
    }
}

/// A promotion selects the timeline after the newest history file in the archive, so a switchover supersedes the foreign timeline
/// without removing anything.
void addForeignTimeline(const ClusterStatus &status, const ArchiveCheck &archive, std::vector<Alert> &found)
{
    int timeline = archive.timeline;
    bool hasCandidate = false;
    for (const MemberStatus &member : status.members) {
        if (member.name == status.leader)
            timeline = std::max(timeline, member.timeline);
        else
            hasCandidate = hasCandidate || (member.replayBehind && !isBarred(member, status, Promotion::Switchover));
    }
    if (archive.newestTimeline <= timeline)
        return;
    const QString first = QString::number(timeline + 1, 16).toUpper().rightJustified(8, QLatin1Char('0'));
    found.push_back(alertOn(
        {}, AlertKind::ArchiveTimeline, AlertLevel::Problem,
        AlertText::tr("Backups: the archive contains timeline %1, but the cluster is on timeline %2.")
            .arg(archive.newestTimeline)
            .arg(timeline),
        AlertText::tr("another server, such as a restore test, was promoted with archiving on; restores and restarted "
                      "replicas may follow its timeline"),
        hasCandidate && archive.promotionSkipsThem
            ? withCommand(AlertText::tr("Stop that server, then switch over to start a later timeline."),
                          taskCommand(TaskId::Switchover, "PROJECT"))
            : Advice(
                AlertText::tr("Stop that server, then move the history files and directories of timeline %1 and later "
                              "out of %2 in the repository, and remove those history files from pg_wal on each member.")
                    .arg(first, archive.path))));
}

void addRepositoryChecks(const ClusterStatus &status, const HostFacts &leader, const HealthFacts &health,
                         int repository, std::vector<Alert> &found)
{
    const ArchiveCheck &archive = repository == 2 ? health.secondArchive : health.archive;
    const BackupCheck &backup = repository == 2 ? health.secondBackup : health.backup;
    addMissingWal(archive, repository, found);
    addForeignTimeline(status, archive, found);
    if (backup.missing.count > 0)
        found.push_back(alertOn(
            {}, AlertKind::BackupIncomplete, AlertLevel::Problem,
            AlertText::tr("Backups: the newest backup, %1, cannot be restored: %2 is missing (%3 missing in total).")
                .arg(backup.backup, backup.missing.first)
                .arg(backup.missing.count),
            AlertText::tr("files were removed from the repository, for example by a bucket lifecycle rule"),
            takeFullBackup(repository)));
    const QString &fault = archive.fault.isEmpty() ? backup.fault : archive.fault;
    if (!fault.isEmpty() && leader.live && status.repository(repository).fault.isEmpty()) {
        found.push_back(alertOn({}, AlertKind::CheckIncomplete, AlertLevel::Unknown,
                                AlertText::tr("Backups: the check for missing files did not complete."), fault,
                                AlertText::tr("If this persists, run pgbackrest --stanza=%1 verify as postgres on %2.")
                                    .arg(status.cluster, status.leader)));
        found.back().subject = QStringLiteral("repository");
    }
}

} // namespace

void addRestoreAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    const auto leader = sight.input.facts.constFind(status.leader);
    if (leader == sight.input.facts.constEnd())
        return;
    const std::optional<HealthFacts> &health = leader->health;
    for (int repository = 1; health && repository <= (status.secondRepository ? 2 : 1); ++repository) {
        std::vector<Alert> own;
        addRepositoryChecks(status, *leader, *health, repository, own);
        addForRepository(sight.input.project, repository, own, found);
    }
}

} // namespace howdah
