#include "core/cluster/tables/table_listing.h"
#include "core/cluster/tables/vacuum_verdict.h"
#include "tests/fuzz/bytes.h"
#include "tests/fuzz/parts.h"

// The results of the table health queries, between lines of dashes: the overview, the statistics, and the index use of two members.

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using namespace howdah;
    const QByteArrayList answers = fuzz::parts(fuzz::bytes(data, size));
    TableHealth health;
    health.member = QStringLiteral("pg1");
    if (!addVacuumOverview(health, answers.value(0)) || !addTableStatistics(health, answers.value(1)))
        return 0;
    addIndexUse(health, health.member, answers.value(2));
    addIndexUse(health, QStringLiteral("pg2"), answers.value(3));
    for (const IndexFinding &index : health.indexes)
        fuzz::require(health.knowsIndexUse() || index.state != u"unused");
    (void)toJson(health);
    for (const TableView view :
         {TableView::Largest, TableView::Growing, TableView::DeadRows, TableView::Oldest, TableView::Indexes}) {
        const TableListing listing = tableListing(health, view, 10);
        for (const TableListing::Row &row : listing.rows)
            fuzz::require(row.cells.size() == listing.headers.size());
    }
    return 0;
}
