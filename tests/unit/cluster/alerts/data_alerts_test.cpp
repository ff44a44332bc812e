#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::data_alerts_test {
namespace {

using Kind = AlertKind;
using Level = AlertLevel;

TEST(DataAlerts, ADamagedPageIsAProblemWhereItWasRead)
{
    LiveCluster cluster;
    cluster.facts["pg1"].live->damaged = DamagedPages{"app", 2, cluster.now.toSecsSinceEpoch() - 60};
    const auto ofLeader = cluster.alert(Kind::DamagedData);
    ASSERT_TRUE(ofLeader);
    EXPECT_EQ(ofLeader->level, Level::Problem);
    EXPECT_TRUE(ofLeader->next.startsWith("Switch over")) << "a copy of the leader would have the damage, too";
    EXPECT_EQ(ofLeader->since, cluster.now.addSecs(-60));

    cluster.facts["pg2"].live->damaged.swap(cluster.facts["pg1"].live->damaged);
    EXPECT_TRUE(cluster.alert(Kind::DamagedData)->next.startsWith("Reinitialize pg2"));
}

TEST(DataAlerts, TransactionNumbersRunOutInSteps)
{
    LiveCluster cluster;
    auto &aged = cluster.facts["pg1"].live->aged;
    aged = AgedDatabase{"app", 999'999'999};
    EXPECT_FALSE(cluster.alert(Kind::TransactionNumbers));
    aged->age = 1'000'000'000;
    EXPECT_EQ(cluster.alert(Kind::TransactionNumbers)->level, Level::Warning);
    aged->age = 2'044'483'648;
    const auto alert = cluster.alert(Kind::TransactionNumbers);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_EQ(alert->what.toStdString(),
              "Transaction ID wraparound: database app stops accepting writes in 100 million transactions.");

    cluster.facts["pg2"].live->aged.swap(aged);
    EXPECT_FALSE(cluster.alert(Kind::TransactionNumbers)) << "a replica has the leader's numbers, and cannot vacuum";
}

TEST(DataAlerts, AReplicaThatStandsStillByOrderIsNotCalledSlow)
{
    LiveCluster cluster;
    cluster.facts["pg2"].live->replayPaused = true;
    cluster.facts["pg1"].live->replication[0] = {"pg2", "streaming", "async", 0, 9LL << 30, 1000};
    const auto alert = cluster.alert(Kind::ReplayPaused);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Warning);
    EXPECT_EQ(alert->next.toStdString(), "Run on pg2: SELECT pg_wal_replay_resume().");
    EXPECT_FALSE(cluster.alert(Kind::Lag));
}

TEST(DataAlerts, AProblemOfAnyKindIsNotHealthy)
{
    LiveCluster cluster;
    EXPECT_TRUE(isHealthy(cluster.status(), cluster.alerts()));
    cluster.facts["pg2"].live->replayPaused = true;
    EXPECT_TRUE(isHealthy(cluster.status(), cluster.alerts())) << "a warning";
    cluster.facts["pg2"].live->damaged = DamagedPages{"app", 1, 0};
    EXPECT_TRUE(cluster.status().isHealthy());
    EXPECT_FALSE(isHealthy(cluster.status(), cluster.alerts()));
}

} // namespace
} // namespace howdah::test::data_alerts_test
