#include "core/cluster/status/unhealthy_text.h"

#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::unhealthy_text_test {
namespace {

using test::LiveCluster;

ClusterFacts recovering()
{
    LiveCluster cluster;
    cluster.setList([](QJsonObject &member) {
        if (member["name"] == "pg3")
            member["state"] = "in archive recovery";
    });
    return cluster.facts;
}

TEST(UnhealthyText, AReplicaThatNeverStreamsIsToBeCopiedAnew)
{
    const ClusterStatus status = clusterStatus(LiveCluster().project, recovering());
    EXPECT_TRUE(unhealthyHint(status, "prod.howdah").endsWith("howdahctl reinit prod.howdah pg3"));
    LiveCluster lost;
    lost.lose("pg2");
    EXPECT_TRUE(
        unhealthyHint(lost.status(), "prod.howdah").startsWith("check the current state with howdahctl status"));
}

TEST(UnhealthyText, TheReasonNamesWhoeverIsNotWell)
{
    EXPECT_EQ(unhealthyText(LiveCluster().status()), "");
    EXPECT_EQ(unhealthyText(clusterStatus(LiveCluster().project, recovering())),
              "pg3 is in state \"in archive recovery\"");
    LiveCluster lost;
    lost.lose("pg2");
    EXPECT_TRUE(unhealthyText(lost.status()).startsWith("pg2 did not respond"));
}

} // namespace
} // namespace howdah::test::unhealthy_text_test
