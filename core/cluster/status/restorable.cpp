#include "core/cluster/status/restorable.h"

#include "core/cluster/status/member_report.h"

#include <algorithm>
#include <utility>

namespace howdah {

namespace {

/// Of one repository.
void cutAtGaps(Restorable &found, const std::vector<BackupStatus> &backups, const std::vector<MissingWal> &gaps)
{
    for (const MissingWal &gap : gaps) {
        std::optional<qint64> from;
        std::optional<qint64> until;
        for (const BackupStatus &backup : backups) {
            // A backup of an abandoned timeline can have a later position.
            const bool follows = backup.walFrom.right(16) > gap.last.right(16) && backup.walFrom > gap.last;
            if (!backup.failed && follows)
                until = std::min(until.value_or(backup.stopped), backup.stopped);
            else if (!backup.failed && backup.walTo < gap.first)
                from = std::max(from.value_or(gap.after), backup.stopped);
        }
        const auto timeOf = [](std::optional<qint64> seconds) {
            return seconds ? QDateTime::fromSecsSinceEpoch(*seconds, Qt::UTC) : QDateTime();
        };
        if (!from)
            found.since = timeOf(until);
        if (!found.gaps.empty() && timeOf(until) == found.gaps.back().until)
            continue;
        if (!until) {
            found.until = timeOf(from);
            found.missing = gap.first;
            return;
        }
        if (from && from < until)
            found.gaps.push_back({timeOf(from), timeOf(until), gap.first});
    }
}

/// Segments that are archived late end before the oldest one that still waits.
void extendTo(Restorable &found, qint64 archivedAt, const std::optional<LivePostgres> &leader)
{
    if (leader && leader->waitingSince > 0)
        archivedAt = std::min(archivedAt, leader->waitingSince);
    if (found.since.isValid() && archivedAt > 0)
        found.until = std::max(found.until, QDateTime::fromSecsSinceEpoch(archivedAt, Qt::UTC));
}

/// With two repositories, the one that reaches further counts.
Restorable withGaps(const Restorable &whole, const ClusterStatus &status, const HealthFacts &health,
                    const std::optional<LivePostgres> &leader)
{
    std::optional<Restorable> best;
    for (const int number : {1, 2}) {
        std::vector<BackupStatus> backups = status.backups;
        std::erase_if(backups, [number](const BackupStatus &backup) { return backup.repository != number; });
        Restorable one = whole;
        const ArchiveCheck &archive = number == 2 ? health.secondArchive : health.archive;
        // pg_stat_archiver is empty after a promotion or a crash, until the next segment is archived.
        extendTo(one, archive.archivedAt, leader);
        cutAtGaps(one, backups, archive.gaps);
        if (!backups.empty() && (!best || one.until > best->until))
            best = one;
    }
    return best.value_or(whole);
}

} // namespace

std::vector<std::pair<QDateTime, QDateTime>> Restorable::ranges() const
{
    std::vector<std::pair<QDateTime, QDateTime>> all;
    QDateTime from = since;
    for (const RecoveryGap &gap : gaps)
        all.emplace_back(std::exchange(from, gap.until), gap.from);
    if (since.isValid())
        all.emplace_back(from, until);
    return all;
}

Restorable restorable(const ClusterStatus &status, const ClusterFacts &facts)
{
    Restorable found;
    for (const BackupStatus &backup : status.backups) {
        if (backup.failed)
            continue;
        int &count = backup.type == QLatin1String("full")   ? found.full
                     : backup.type == QLatin1String("diff") ? found.differential
                                                            : found.incremental;
        ++count;
        const QDateTime end = QDateTime::fromSecsSinceEpoch(backup.stopped, Qt::UTC);
        if (!found.since.isValid() || end < found.since)
            found.since = end;
        if (!found.until.isValid() || end > found.until)
            found.until = end;
    }
    for (const HostFacts &host : facts) {
        if (!host.live || host.live->inRecovery)
            continue;
        found.waitsFor = host.live->failedWal;
        found.archiving = host.live->failedWal.isEmpty();
        extendTo(found, host.live->archivedAt, host.live);
    }
    const HostFacts &leader = hostIn(facts, status.leader);
    // PostgreSQL counts a file as archived only when both repositories have it.
    if (const SeparateArchiving separate = memberReport(status.cluster, leader).separate;
        std::ranges::count(status.backups, 3 - separate.down, &BackupStatus::repository) > 0)
        extendTo(found, separate.completeUntil, std::nullopt);
    return leader.health && found.since.isValid() ? withGaps(found, status, *leader.health, leader.live) : found;
}

QJsonArray recoverableJson(const ClusterStatus &status, const ClusterFacts &facts)
{
    QJsonArray windows;
    for (const int number : {1, 2}) {
        for (const auto &[from, to] : restorable(status.withOnlyRepository(number), facts).ranges())
            windows.append(QJsonObject{{QStringLiteral("repository"), number},
                                       {QStringLiteral("from"), from.toString(Qt::ISODate)},
                                       {QStringLiteral("to"), to.toString(Qt::ISODate)}});
    }
    return windows;
}

} // namespace howdah
