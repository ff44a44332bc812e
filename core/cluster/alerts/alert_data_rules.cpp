#include "core/cluster/alerts/alert_rules.h"

#include "core/cluster/status/data_disk.h"

#include <QLocale>

namespace howdah {

namespace {

void addDamage(const AlertSight &sight, const QString &host, const DamagedPages &damaged, std::vector<Alert> &found)
{
    const bool leads = host == sight.input.status.leader;
    Alert alert = alertOn(
        host, AlertKind::DamagedData, AlertLevel::Problem,
        (damaged.pages == 1 ? AlertText::tr("%1: %2 corrupt page detected in database %3.")
                            : AlertText::tr("%1: %2 corrupt pages detected in database %3."))
            .arg(host, QString::number(damaged.pages), damaged.database),
        AlertText::tr("checksum verification failed; the disk, the memory or another program has altered the data"),
        leads ? AlertText::tr("Switch over to a member that does not have this alert, then reinitialize %1, and keep "
                              "the last good backup.")
                    .arg(host)
              : AlertText::tr("Reinitialize %1; if the corruption recurs, its disk or memory is faulty.").arg(host));
    alert.since = QDateTime::fromSecsSinceEpoch(damaged.seen, Qt::UTC);
    found.push_back(alert);
}

/// PostgreSQL runs without the files of a tablespace, and only queries that use them fail.
void addLostDirectories(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    if (member.state.isBeingCreated())
        return;
    for (const DataLink &link : lostLinks(hostIn(sight.input.facts, member.name))) {
        found.push_back(alertOn(
            member.name, AlertKind::DamagedData, AlertLevel::Problem,
            AlertText::tr("%1: %2 links to %3, which is missing, empty or unreadable.")
                .arg(member.name, link.name, link.target),
            AlertText::tr("the disk of that directory is not mounted, or its files were lost"),
            AlertText::tr(
                "Mount the disk on %1; if the files are lost, switch over if %1 is the leader, then reinitialize %1.")
                .arg(member.name)));
        found.back().subject = member.name + link.target;
    }
}

/// Replicas have the leader's numbers.
void addAge(const AlertSight &sight, const QString &host, const AgedDatabase &aged, std::vector<Alert> &found)
{
    if (aged.age < sight.limits.agedWarning)
        return;
    constexpr qint64 end = (qint64{1} << 31U) - 3'000'000;
    found.push_back(alertOn(
        host, AlertKind::TransactionNumbers,
        aged.age < sight.limits.agedProblem ? AlertLevel::Warning : AlertLevel::Problem,
        AlertText::tr("Transaction ID wraparound: database %1 stops accepting writes in %2 million transactions.")
            .arg(aged.name, QLocale().toString(std::max<qint64>(0, end - aged.age) / 1'000'000)),
        AlertText::tr("autovacuum is not freezing the oldest rows: it is too slow, or is held back by a long-running "
                      "transaction, a prepared transaction or a replication slot"),
        AlertText::tr("Find and remove the blocker (pg_stat_activity, pg_prepared_xacts, pg_replication_slots), then "
                      "run VACUUM (FREEZE) in %1.")
            .arg(aged.name)));
}

} // namespace

void addData(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const MemberStatus &member : sight.input.status.members) {
        addLostDirectories(sight, member, found);
        const std::optional<LivePostgres> &live = hostIn(sight.input.facts, member.name).live;
        if (!live)
            continue;
        if (live->damaged)
            addDamage(sight, member.name, *live->damaged, found);
        if (live->aged && !live->inRecovery)
            addAge(sight, member.name, *live->aged, found);
        if (live->replayPaused)
            found.push_back(
                alertOn(member.name, AlertKind::ReplayPaused, AlertLevel::Warning,
                        AlertText::tr("WAL replay is paused on %1; changes from the leader are not being applied.")
                            .arg(member.name),
                        AlertText::tr("pg_wal_replay_pause() was called; queries on this replica return stale data, "
                                      "and its disk is filling up"),
                        AlertText::tr("Run on %1: SELECT pg_wal_replay_resume().").arg(member.name)));
    }
}

} // namespace howdah
