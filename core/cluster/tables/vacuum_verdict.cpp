#include "core/cluster/tables/vacuum_verdict.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/cluster_text.h"

#include <QJsonArray>
#include <QLocale>

#include <algorithm>

namespace howdah {

namespace {

/// "public.a, public.b and 3 more"
QString someNames(const QStringList &names, qint64 count)
{
    const QStringList shown = names.mid(0, 3);
    return count > shown.size()
               ? ClusterText::tr("%1 and %2 more").arg(shown.join(u", "), groupedNumber(count - shown.size()))
               : shown.join(u", ");
}

/// `text` has %1 for the tables that have the flag, of which there are `count`.
VacuumFinding findingOnTables(const QString &text, const TableHealth &health, bool TableStatistics::*flag, qint64 count,
                              VacuumFinding::Remedy remedy)
{
    QStringList names;
    for (const TableStatistics &table : health.tables) {
        if (table.*flag)
            names << table.name;
    }
    return {text.arg(someNames(names, count)), remedy, count > names.size() ? QStringList() : names};
}

/// By the limits of the alerts.
bool holdsForLong(const VacuumHolder &holder, const AlertLimits &limits)
{
    const int seconds = holder.kind == u"prepared" ? limits.preparedLong : limits.longTransaction;
    return holder.seconds.value_or(0) >= seconds || holder.age >= limits.horizonAge
           || (holder.isInactive && holder.kind == u"slot");
}

QString vacuumHolderText(const VacuumHolder &holder)
{
    const QString age = groupedNumber(holder.age);
    const QString time = spanText(holder.seconds.value_or(0));
    if (holder.kind == u"session")
        return ClusterText::tr("Session %1 (%2@%3) has been in a transaction for %4 and holds back vacuum (transaction "
                               "ID age %5). End the transaction, or terminate the session in Activity.")
            .arg(holder.name, holder.user, holder.database, time, age);
    if (holder.kind == u"prepared")
        return ClusterText::tr("Prepared transaction “%1” in database %2 has been open for %3 and holds back vacuum "
                               "(transaction ID age %4). Run COMMIT PREPARED or ROLLBACK PREPARED there.")
            .arg(holder.name, holder.database, time, age);
    if (holder.kind == u"standby")
        return ClusterText::tr("Standby %1 holds back vacuum through hot_standby_feedback (transaction ID age %2). "
                               "Look for a long transaction there.")
            .arg(holder.name, age);
    return (holder.kind == u"slot"
                ? ClusterText::tr("Replication slot %1 holds back vacuum (transaction ID age %2). Let its consumer "
                                  "catch up, or drop the slot.")
                : ClusterText::tr("Replication slot %1 holds back vacuum of the system catalogs (transaction ID age "
                                  "%2). Let its consumer catch up, or drop the slot."))
        .arg(holder.name, age);
}

/// A standby or an active slot is always a little behind, so it is named only if it may be a cause.
std::vector<VacuumFinding> vacuumHolderFindings(const TableHealth &health)
{
    const bool isBehind = health.counts.behind > 0 || health.counts.aged > 0;
    std::vector<VacuumHolder> holders = health.holders;
    std::stable_partition(holders.begin(), holders.end(),
                          [&](const VacuumHolder &one) { return holdsForLong(one, health.limits); });
    std::vector<VacuumFinding> findings;
    for (const VacuumHolder &holder : holders) {
        if (findings.size() < 3
            && (isBehind || holder.seconds || holder.isInactive || holdsForLong(holder, health.limits)))
            findings.push_back({vacuumHolderText(holder), holder.kind == u"session" ? VacuumFinding::Remedy::Activity
                                                                                    : VacuumFinding::Remedy::None});
    }
    return findings;
}

/// By the same rule as table_statistics.sql.
QStringList otherAgedDatabases(const TableHealth &health)
{
    const auto limit = [&](qint64 maxAge) { return std::min<qint64>(2 * maxAge, health.limits.agedWarning); };
    QStringList names;
    for (const DatabaseAge &database : health.databases) {
        if (database.name != health.database
            && (database.xidAge > limit(health.freezeMaxAge)
                || database.multixactAge > limit(health.multixactFreezeMaxAge)))
            names << database.name;
    }
    return names;
}

void addVacuumFindings(const TableHealth &health, std::vector<VacuumFinding> &findings)
{
    using Remedy = VacuumFinding::Remedy;
    const TableCounts &counts = health.counts;
    const auto addOnTables = [&](const QString &text, bool TableStatistics::*flag, qint64 count,
                                 VacuumFinding::Remedy remedy) {
        if (count > 0)
            findings.push_back(findingOnTables(text, health, flag, count, remedy));
    };
    addOnTables(
        ClusterText::tr("Overdue for freezing: %1. End whatever holds back vacuum, then run VACUUM (FREEZE) there."),
        &TableStatistics::isAged, counts.aged, Remedy::Freeze);
    if (std::ranges::any_of(health.tables, &TableStatistics::isTemporary))
        findings.push_back(
            {ClusterText::tr("Autovacuum cannot freeze a temporary table. End the session that owns it."),
             Remedy::Activity});
    addOnTables(ClusterText::tr("Too many dead rows: %1. End whatever holds back vacuum, then run VACUUM there."),
                &TableStatistics::isBehind, counts.behind, Remedy::Vacuum);
    std::ranges::copy(vacuumHolderFindings(health), std::back_inserter(findings));
    if (!health.autovacuum)
        findings.push_back({ClusterText::tr("Autovacuum is off. Set the parameter autovacuum to on.")});
    addOnTables(ClusterText::tr("Autovacuum is off for %1. To enable it, run ALTER TABLE … RESET "
                                "(autovacuum_enabled, toast.autovacuum_enabled)."),
                &TableStatistics::isDisabled, counts.disabled, Remedy::None);
    addOnTables(ClusterText::tr("Earlier dead rows are not counted for %1, so autovacuum ignores them. Run ANALYZE "
                                "in this database."),
                &TableStatistics::isUncounted, counts.uncounted, Remedy::Analyze);
    if (const QStringList others = otherAgedDatabases(health); !others.isEmpty())
        findings.push_back(
            {ClusterText::tr("Other databases are overdue for freezing: %1.").arg(someNames(others, others.size()))});
}

VacuumVerdict verdictHead(const TableHealth &health)
{
    const auto verdict = [&](VacuumState state, const QString &headline) {
        return VacuumVerdict{state, headline.arg(health.database), {}, {}};
    };
    if (health.counts.aged > 0)
        return verdict(VacuumState::FreezingBehind, ClusterText::tr("Vacuum is behind with freezing in %1"));
    if (health.isStandby || !health.tracksCounts)
        return verdict(VacuumState::Unknown, ClusterText::tr("Whether vacuum keeps up in %1 is unknown"));
    if (health.counts.behind > 0)
        return verdict(VacuumState::Behind, ClusterText::tr("Vacuum does not keep up in %1"));
    const auto isLong = [&](const VacuumHolder &holder) { return holdsForLong(holder, health.limits); };
    if (!health.autovacuum || std::ranges::any_of(health.holders, isLong))
        return verdict(VacuumState::HeldBack,
                       ClusterText::tr("Vacuum is held back in %1, but no table is overdue yet"));
    if (health.counts.uncounted > 0)
        return verdict(VacuumState::Unknown,
                       ClusterText::tr("No table in %1 is known to be overdue, but the statistics are incomplete"));
    return verdict(VacuumState::KeepsUp, ClusterText::tr("Vacuum keeps up in %1"));
}

QString verdictBasis(const TableHealth &health)
{
    QStringList sentences;
    const auto own = std::ranges::find(health.databases, health.database, &DatabaseAge::name);
    if (own != health.databases.end())
        sentences << ClusterText::tr("Transaction ID age %1 (autovacuum freezes at %2), multixact age %3.")
                         .arg(groupedNumber(own->xidAge), groupedNumber(health.freezeMaxAge),
                              groupedNumber(own->multixactAge));
    if (health.tracksCounts && !health.isStandby)
        sentences << ClusterText::tr("The statistics of %1 begin at %2, and omit any time in which it was a replica.")
                         .arg(health.member, clockText(health.countedSince, health.read));
    return sentences.join(u' ');
}

QJsonValue countOrNull(const std::optional<qint64> &count)
{
    return count ? QJsonValue(*count) : QJsonValue();
}

QJsonValue statisticsTimeJson(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODate)) : QJsonValue();
}

QJsonObject tableStatisticsJson(const TableStatistics &table)
{
    return {{QStringLiteral("name"), table.name},
            {QStringLiteral("partitions"), countOrNull(table.partitions)},
            {QStringLiteral("bytes"), table.bytes},
            {QStringLiteral("growth_bytes"), countOrNull(table.growth)},
            {QStringLiteral("rows"), countOrNull(table.rows)},
            {QStringLiteral("dead_rows"), table.deadRows},
            {QStringLiteral("dead_toast_rows"), table.deadToastRows},
            {QStringLiteral("vacuum_threshold"), countOrNull(table.threshold)},
            {QStringLiteral("last_vacuum"), statisticsTimeJson(table.vacuumed)},
            {QStringLiteral("last_analyze"), statisticsTimeJson(table.analyzed)},
            {QStringLiteral("xid_age"), table.xidAge},
            {QStringLiteral("multixact_age"), table.multixactAge},
            {QStringLiteral("vacuum_overdue"), table.isBehind},
            {QStringLiteral("freeze_overdue"), table.isAged},
            {QStringLiteral("autovacuum_enabled"), !table.isDisabled},
            {QStringLiteral("statistics_incomplete"), table.isUncounted}};
}

} // namespace

QString name(VacuumState state)
{
    switch (state) {
    case VacuumState::KeepsUp: return QStringLiteral("keeps-up");
    case VacuumState::Unknown: return QStringLiteral("unknown");
    case VacuumState::HeldBack: return QStringLiteral("held-back");
    case VacuumState::Behind: return QStringLiteral("behind");
    case VacuumState::FreezingBehind: return QStringLiteral("freezing-behind");
    }
    return {};
}

QString groupedNumber(qint64 number)
{
    return QLocale(fractionText(0, 1).contains(u',') ? QLocale::German : QLocale::English).toString(number);
}

QStringList VacuumVerdict::findingTexts() const
{
    QStringList texts;
    for (const VacuumFinding &finding : findings)
        texts << finding.text;
    return texts;
}

VacuumVerdict vacuumVerdict(const TableHealth &health)
{
    VacuumVerdict verdict = verdictHead(health);
    verdict.basis = verdictBasis(health);
    if (health.isStandby) {
        verdict.findings.push_back(
            {ClusterText::tr("%1 is a standby. Vacuum runs on the primary site, so check it there.")
                 .arg(health.member)});
        return verdict;
    }
    if (!health.tracksCounts)
        verdict.findings.push_back(
            {ClusterText::tr("The parameter track_counts is off, so dead rows are not counted and "
                             "autovacuum does not run. Set it to on.")});
    addVacuumFindings(health, verdict.findings);
    return verdict;
}

QJsonObject toJson(const TableHealth &health)
{
    QJsonArray databases;
    for (const DatabaseAge &database : health.databases)
        databases << QJsonObject{{QStringLiteral("name"), database.name},
                                 {QStringLiteral("xid_age"), database.xidAge},
                                 {QStringLiteral("multixact_age"), database.multixactAge}};
    QJsonArray holders;
    for (const VacuumHolder &holder : health.holders)
        holders << QJsonObject{{QStringLiteral("kind"), holder.kind},
                               {QStringLiteral("name"), holder.name},
                               {QStringLiteral("seconds"), countOrNull(holder.seconds)},
                               {QStringLiteral("xid_age"), holder.age}};
    QJsonArray tables;
    for (const TableStatistics &table : health.tables)
        tables << tableStatisticsJson(table);
    QJsonArray indexes;
    for (const IndexFinding &index : health.indexes)
        indexes << QJsonObject{{QStringLiteral("name"), index.name},
                               {QStringLiteral("table"), index.table},
                               {QStringLiteral("state"), index.state},
                               {QStringLiteral("bytes"), index.bytes}};
    const VacuumVerdict verdict = vacuumVerdict(health);
    return {{QStringLiteral("member"), health.member},
            {QStringLiteral("database"), health.database},
            {QStringLiteral("verdict"), name(verdict.state)},
            {QStringLiteral("findings"), QJsonArray::fromStringList(verdict.findingTexts())},
            {QStringLiteral("autovacuum"), health.autovacuum},
            {QStringLiteral("statistics_since"), statisticsTimeJson(health.countedSince)},
            {QStringLiteral("growth_since"), statisticsTimeJson(health.growthSince)},
            {QStringLiteral("index_use_since"),
             statisticsTimeJson(health.knowsIndexUse() ? health.scansSince : QDateTime())},
            {QStringLiteral("unread_members"), QJsonArray::fromStringList(health.unreadMembers)},
            {QStringLiteral("databases"), databases},
            {QStringLiteral("held_back_by"), holders},
            {QStringLiteral("table_count"), health.counts.tables},
            {QStringLiteral("tables"), tables},
            {QStringLiteral("indexes"), indexes}};
}

} // namespace howdah
