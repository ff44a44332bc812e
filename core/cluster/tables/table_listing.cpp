#include "core/cluster/tables/table_listing.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/cluster_text.h"
#include "core/cluster/tables/vacuum_verdict.h"

#include <algorithm>
#include <utility>

namespace howdah {

namespace {

QString tableRemarks(const TableStatistics &table)
{
    QStringList remarks;
    if (table.partitions)
        remarks << ClusterText::tr("total of its partitions (%1)").arg(groupedNumber(*table.partitions));
    if (table.isBehind)
        remarks << ClusterText::tr("vacuum overdue");
    if (table.isBehind && table.deadToastRows > 0)
        remarks << ClusterText::tr("dead TOAST rows: %1").arg(groupedNumber(table.deadToastRows));
    if (table.isAged)
        remarks << ClusterText::tr("freezing overdue");
    if (table.multixactAge > table.xidAge)
        remarks << ClusterText::tr("multixact age %1").arg(groupedNumber(table.multixactAge));
    if (table.isVacuuming)
        remarks << ClusterText::tr("vacuum is running");
    if (table.isDisabled)
        remarks << ClusterText::tr("autovacuum off");
    if (table.isUncounted)
        remarks << ClusterText::tr("statistics incomplete");
    return remarks.join(u", ");
}

TableListing::Row tableListingRow(const TableHealth &health, const TableStatistics &table)
{
    const QString none = QStringLiteral("–");
    const auto count = [&](const std::optional<qint64> &value) { return value ? groupedNumber(*value) : none; };
    const auto ago = [&](const QDateTime &time) {
        return time.isValid() ? ClusterText::tr("%1 ago").arg(spanText(std::max<qint64>(time.secsTo(health.read), 0)))
                              : none;
    };
    const qint64 growth = table.growth.value_or(0);
    const QString sign = growth > 0 ? QStringLiteral("+") : growth < 0 ? QStringLiteral("-") : QString();
    const bool hasCounts = health.tracksCounts && !health.isStandby;
    return {{table.name, bytesText(table.bytes), table.growth ? sign + bytesText(qAbs(growth)) : none,
             count(table.rows), hasCounts ? groupedNumber(table.deadRows) : none, count(table.threshold),
             ago(table.vacuumed), ago(table.analyzed), groupedNumber(table.xidAge), tableRemarks(table)},
            table.isBehind || table.isAged};
}

/// Higher ranks come first. A table whose rank is not above {false, 0} is left out.
std::pair<bool, qint64> tableRank(const TableStatistics &table, TableView view)
{
    switch (view) {
    case TableView::Growing: return {false, table.growth.value_or(0)};
    case TableView::DeadRows: return {table.isBehind, table.deadRows};
    case TableView::Oldest: return {table.isAged, std::max(table.xidAge, table.multixactAge)};
    case TableView::Largest:
    case TableView::Indexes: break;
    }
    return {true, table.bytes};
}

void describeTableListing(TableListing &listing, const TableHealth &health, TableView view)
{
    listing.empty = ClusterText::tr("This database has no tables.");
    const QString growth =
        health.growthSince.isValid()
            ? ClusterText::tr("Growth is measured from this computer’s reading at %1, %2 ago.")
                  .arg(clockText(health.growthSince, health.read), spanText(health.growthSince.secsTo(health.read)))
            : ClusterText::tr("Growth is measured from this reading on, and shown with the next one.");
    if (view == TableView::Largest) {
        listing.note = ClusterText::tr("Tables: %1. Sizes include indexes and TOAST; row counts are estimates.")
                           .arg(groupedNumber(health.counts.tables))
                       + u' ' + growth;
    } else if (view == TableView::Growing) {
        listing.empty = health.growthSince.isValid() ? ClusterText::tr("No table has grown.")
                                                     : ClusterText::tr("This computer has no earlier reading.");
        listing.note = growth;
        if (std::cmp_greater(health.counts.tables, health.tables.size()))
            listing.note += u' ' + ClusterText::tr("Only the 1,000 largest tables are compared.");
    } else if (view == TableView::DeadRows) {
        listing.empty = ClusterText::tr("No dead rows have been counted.");
        listing.note =
            ClusterText::tr("Autovacuum starts when the dead rows exceed the threshold. A table is overdue "
                            "above twice that and above 10,000, or above the threshold if autovacuum is off.");
    } else {
        listing.note =
            ClusterText::tr("XID age is the number of transactions since the oldest unfrozen one. PostgreSQL "
                            "stops accepting writes at about 2.1 billion.");
    }
}

QString indexStateText(const QString &state)
{
    if (state == u"unused")
        return ClusterText::tr("unused");
    if (state == u"building")
        return ClusterText::tr("being built concurrently");
    if (state == u"incomplete")
        return ClusterText::tr("invalid: attach a valid index for each partition");
    return ClusterText::tr("invalid: drop it, and create it again if it is needed");
}

QString indexUseNote(const TableHealth &health)
{
    if (health.isStandby)
        return ClusterText::tr("Unused indexes are unknown, because the primary site is not read.");
    if (!health.knowsIndexUse())
        return ClusterText::tr("Unused indexes are unknown, because the index scans on %1 could not be read.")
            .arg(health.unreadMembers.join(u", "));
    QStringList sentences{
        ClusterText::tr("Unused means not scanned on %1 since %2, %3 ago. Indexes for constraints, foreign keys and "
                        "replica identities never count as unused.")
            .arg(health.readMembers.join(u", "), clockText(health.scansSince, health.read),
                 spanText(std::max<qint64>(health.scansSince.secsTo(health.read), 0)))};
    if (health.hasOtherSite)
        sentences << ClusterText::tr("Scans at the other site are not counted.");
    if (health.counts.unscanned > 1000)
        sentences << ClusterText::tr("Only the 1,000 largest candidates are checked.");
    return sentences.join(u' ');
}

TableListing indexListing(const TableHealth &health)
{
    TableListing listing{
        {ClusterText::tr("Index"), ClusterText::tr("Table"), ClusterText::tr("Size"), ClusterText::tr("State")},
        {2},
        {},
        health.knowsIndexUse() ? ClusterText::tr("No unused or invalid indexes were found.")
                               : ClusterText::tr("No invalid indexes were found."),
        indexUseNote(health)};
    for (const IndexFinding &index : health.indexes)
        listing.rows.push_back({{index.name, index.table, bytesText(index.bytes), indexStateText(index.state)},
                                index.state == u"invalid" || index.state == u"incomplete"});
    return listing;
}

TableListing rankedTableListing(const TableHealth &health, TableView view)
{
    std::vector<TableStatistics> tables = health.tables;
    const auto rank = [view](const TableStatistics &table) { return tableRank(table, view); };
    std::erase_if(tables, [&](const TableStatistics &table) { return rank(table) <= std::pair<bool, qint64>(); });
    std::ranges::stable_sort(tables, std::ranges::greater(), rank);
    TableListing listing;
    listing.headers =
        QStringList{ClusterText::tr("Table"),       ClusterText::tr("Size"),         ClusterText::tr("Growth"),
                    ClusterText::tr("Rows"),        ClusterText::tr("Dead rows"),    ClusterText::tr("Threshold"),
                    ClusterText::tr("Last vacuum"), ClusterText::tr("Last analyze"), ClusterText::tr("XID age"),
                    ClusterText::tr("Remarks")};
    listing.numberColumns = {1, 2, 3, 4, 5, 6, 7, 8};
    for (const TableStatistics &table : tables)
        listing.rows.push_back(tableListingRow(health, table));
    describeTableListing(listing, health, view);
    return listing;
}

} // namespace

TableListing tableListing(const TableHealth &health, TableView view, std::size_t limit)
{
    TableListing listing = view == TableView::Indexes ? indexListing(health) : rankedTableListing(health, view);
    if (listing.rows.size() > limit) {
        listing.rows.resize(limit);
        listing.note += u' ' + ClusterText::tr("The first %1 are shown.").arg(limit);
    }
    return listing;
}

} // namespace howdah
