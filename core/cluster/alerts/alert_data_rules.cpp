#include "core/cluster/alerts/alert_rules.h"

#include <QLocale>

namespace howdah {

namespace {

void addDamage(const AlertSight &sight, const QString &host, const DamagedPages &damaged, std::vector<Alert> &found)
{
    const bool leads = host == sight.input.status.leader;
    Alert alert = alertOn(
        host, AlertKind::DamagedData, AlertLevel::Problem,
        AlertText::tr("%1: %n page(s) of the database %2 were damaged when they were read.", nullptr,
                      static_cast<int>(damaged.pages))
            .arg(host, damaged.database),
        AlertText::tr("their checksum is wrong: its disk, its memory or a program has changed the data"),
        leads ? AlertText::tr("Switch over to a member without such an alert, then copy %1 anew (reinitialize). Keep "
                              "the last good backup.")
                    .arg(host)
              : AlertText::tr("Copy %1 anew (reinitialize). If it happens again, its disk or its memory is at fault.")
                    .arg(host));
    alert.since = QDateTime::fromSecsSinceEpoch(damaged.seen, Qt::UTC);
    found.push_back(alert);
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
        AlertText::tr("The database %1 takes no more writes after another %2 million transactions.")
            .arg(aged.name, QLocale().toString(std::max<qint64>(0, end - aged.age) / 1'000'000)),
        AlertText::tr("autovacuum does not get to its oldest rows: a transaction that stays open, a prepared one or a "
                      "replication slot holds it back, or it is too slow"),
        AlertText::tr(
            "End what holds it back (pg_stat_activity, pg_prepared_xacts, pg_replication_slots), then VACUUM (FREEZE) "
            "in %1.")
            .arg(aged.name)));
}

} // namespace

void addData(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const MemberStatus &member : sight.input.status.members) {
        const std::optional<LivePostgres> live = sight.input.facts.value(member.name).live;
        if (!live)
            continue;
        if (live->damaged)
            addDamage(sight, member.name, *live->damaged, found);
        if (live->aged && !live->inRecovery)
            addAge(sight, member.name, *live->aged, found);
        if (live->replayPaused)
            found.push_back(alertOn(
                member.name, AlertKind::ReplayPaused, AlertLevel::Warning,
                AlertText::tr("%1 applies nothing of what the leader writes: its replay is paused.").arg(member.name),
                AlertText::tr(
                    "somebody has called pg_wal_replay_pause(); who reads there sees old data, and its disk fills"),
                AlertText::tr("On %1: SELECT pg_wal_replay_resume().").arg(member.name)));
    }
}

} // namespace howdah
