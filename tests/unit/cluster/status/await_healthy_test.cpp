#include "core/cluster/status/await_healthy.h"

#include "core/project/availability/member_check_names.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonDocument>

#include <memory>

namespace howdah::test::await_healthy_test {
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

TEST(AwaitHealthy, LooksUntilItIs)
{
    int looks = 0;
    const auto look = [&](const std::stop_token &) { return ++looks < 3 ? recovering() : LiveCluster().facts; };
    const ClusterStatus last =
        awaitHealthy(LiveCluster().project, recovering(), look, {}, std::chrono::milliseconds(1));
    EXPECT_TRUE(last.isHealthy());
    EXPECT_EQ(looks, 3);
}

TEST(AwaitHealthy, AHealthyClusterIsNotLookedAtAgain)
{
    const auto look = [](const std::stop_token &) {
        ADD_FAILURE();
        return ClusterFacts();
    };
    EXPECT_TRUE(awaitHealthy(LiveCluster().project, LiveCluster().facts, look, {}).isHealthy());
}

TEST(AwaitHealthy, WaitsForALoadBalancerThatHasNotSeenTheLeaderYet)
{
    const auto nowhere = [](const char *status) {
        LiveCluster cluster;
        for (ProxyFact &fact : *cluster.facts["lb1"].proxies)
            fact.status = QLatin1String(status);
        return cluster.facts;
    };
    int looks = 0;
    const auto look = [&](const std::stop_token &) { return ++looks < 3 ? nowhere("DOWN") : LiveCluster().facts; };
    const ClusterStatus last =
        awaitHealthy(LiveCluster().project, nowhere("DOWN"), look, {}, std::chrono::milliseconds(1));
    EXPECT_EQ(last.balancers.front().primary.up(), 1);
    EXPECT_EQ(looks, 3);
}

TEST(AwaitHealthy, WaitsForTheFirstReportOfAStandbySite)
{
    LiveCluster cluster;
    cluster.project.peerSite.cluster = "east";
    for (const char *name : {"pg1", "pg2", "pg3"})
        cluster.facts[name].patroniConfig = QJsonObject{{"standby_cluster", QJsonObject{{"host", "10.9.0.14"}}}};
    ClusterFacts reported = cluster.facts;
    const QJsonDocument state(
        QJsonObject{{"time", reported["pg1"].clock / 1000}, {"site", QJsonObject{{"peer_leader", "pg4"}}}});
    reported["pg1"].files.insert(MemberCheckNames{cluster.project.cluster}.stateFile(),
                                 {.kind = FileKind::File, .content = Secret(state.toJson())});
    int looks = 0;
    const auto look = [&](const std::stop_token &) { return ++looks < 3 ? cluster.facts : reported; };
    const ClusterStatus last = awaitHealthy(cluster.project, cluster.facts, look, {}, std::chrono::milliseconds(1));
    EXPECT_EQ(last.site.value_or(SiteStatus()).peerLeader, "pg4");
    EXPECT_EQ(looks, 3);
}

TEST(AwaitHealthy, EndsWhenItIsStopped)
{
    const auto source = std::make_unique<std::stop_source>(); // on the stack, -Og warns of it
    source->request_stop();
    const auto look = [](const std::stop_token &) {
        ADD_FAILURE();
        return ClusterFacts();
    };
    EXPECT_FALSE(awaitHealthy(LiveCluster().project, recovering(), look, source->get_token()).isHealthy());
}

TEST(AwaitHealthy, AReplicaThatDoesNotStreamYetIsGivenMoreTime)
{
    const Project project = LiveCluster().project;
    EXPECT_TRUE(isCatchingUp(clusterStatus(project, recovering())));
    EXPECT_FALSE(isCatchingUp(LiveCluster().status()));
    LiveCluster failed;
    failed.setList([](QJsonObject &member) {
        if (member["name"] == "pg3")
            member["state"] = "start failed";
    });
    EXPECT_FALSE(isCatchingUp(failed.status()));
    LiveCluster lost;
    lost.facts = recovering();
    lost.lose("pg2");
    EXPECT_FALSE(isCatchingUp(lost.status()));
}

TEST(AwaitHealthy, OneLookThatFailsDoesNotTakeThatTimeAway)
{
    Project project = LiveCluster().project;
    project.patroni.loopWait = -5; // nothing is left of the time but what a replica is given
    LiveCluster hiccup;
    hiccup.facts = recovering();
    hiccup.lose("pg2");
    int looks = 0;
    const auto look = [&](const std::stop_token &) { return ++looks < 3 ? hiccup.facts : LiveCluster().facts; };
    EXPECT_TRUE(awaitHealthy(project, recovering(), look, {}, std::chrono::milliseconds(1)).isHealthy());
    EXPECT_EQ(looks, 3);
}

TEST(AwaitHealthy, AReplicaThatNeverStreamsIsToBeCopiedAnew)
{
    const ClusterStatus status = clusterStatus(LiveCluster().project, recovering());
    EXPECT_TRUE(unhealthyHint(status, "prod.howdah").endsWith("howdahctl reinit prod.howdah pg3"));
    LiveCluster lost;
    lost.lose("pg2");
    EXPECT_TRUE(
        unhealthyHint(lost.status(), "prod.howdah").startsWith("check the current state with howdahctl status"));
}

TEST(AwaitHealthy, TheReasonNamesWhoeverIsNotWell)
{
    EXPECT_EQ(unhealthyText(LiveCluster().status()), "");
    EXPECT_EQ(unhealthyText(clusterStatus(LiveCluster().project, recovering())),
              "pg3 is in state \"in archive recovery\"");
    LiveCluster lost;
    lost.lose("pg2");
    EXPECT_TRUE(unhealthyText(lost.status()).startsWith("pg2 did not respond"));
}

} // namespace
} // namespace howdah::test::await_healthy_test
