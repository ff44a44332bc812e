#include "core/workflow/restore/point_in_time/revert_offer.h"

#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::revert_offer_test {

TEST(RevertOffer, NamesTheRevisionAtTheTarget)
{
    Simulation cluster = converged(plainProject());
    const QString name = cluster.project.cluster;
    for (const char *size : {"5MB", "6MB", "7MB"}) {
        cluster.project.postgres.parameters["work_mem"] = size;
        recordAs(cluster, "dba");
    }
    ClusterRecord record = recordIn(cluster.facts, name).record.value_or(ClusterRecord());
    for (Revision &revision : record.revisions)
        revision.when = QDateTime::fromSecsSinceEpoch(qint64{1000} * revision.number).toUTC();
    for (HostFacts &host : cluster.facts)
        putRecord(host, name, formatRecord(record));
    const auto offerAt = [&](int second) {
        return revertOffer(cluster.project, cluster.facts, QDateTime::fromSecsSinceEpoch(second));
    };
    EXPECT_TRUE(offerAt(1500).contains("revert PROJECT --to 1"));
    EXPECT_TRUE(offerAt(2500).contains("revert PROJECT --to 2"));
    EXPECT_TRUE(offerAt(3500).isEmpty());
    EXPECT_TRUE(offerAt(500).isEmpty());
}

} // namespace howdah::test::revert_offer_test
