#include "core/workflow/member_wait.h"

#include "core/project/availability/member_check_names.h"
#include "core/run/engine/run_wait.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonArray>
#include <QJsonDocument>

namespace howdah::test::member_wait_test {
namespace {

using namespace std::chrono_literals;
using enum WaitState::Kind;

ClusterFacts withPg3(const char *state)
{
    LiveCluster cluster;
    cluster.setList([&](QJsonObject &member) {
        if (member["name"] == "pg3")
            member["state"] = state;
    });
    return cluster.facts;
}

WaitState::Kind judged(const Wait &wait, const ClusterFacts &facts, std::chrono::seconds elapsed = 0s,
                       bool expired = false)
{
    return wait.check({facts, {}, elapsed, expired}).kind;
}

TEST(MemberWait, OnlyAReplicaThatIsCatchingUpGetsMoreTime)
{
    const Project project = LiveCluster().project;
    for (const Wait &wait : {waitUntilHealthy(project), waitForReplica(project, "pg3")}) {
        EXPECT_EQ(judged(wait, withPg3("streaming")), Met);
        EXPECT_EQ(judged(wait, withPg3("in archive recovery"), 59s), Progressing);
        EXPECT_EQ(judged(wait, withPg3("in archive recovery"), 60s), Pending);
        EXPECT_EQ(judged(wait, withPg3("start failed")), Pending);
    }
    EXPECT_EQ(judged(waitForReplica(project, "pg3"), withPg3("start failed"), 90s, true), Failed);
    EXPECT_EQ(judged(waitUntilHealthy(project), withPg3("start failed"), 90s, true), Pending);
}

ClusterFacts withFailedPg3(const char *state, const char *error)
{
    ClusterFacts facts = withPg3(state);
    facts["pg3"].live.reset();
    facts["pg3"].patroni = QJsonObject{{"state", state}};
    facts["pg3"].lastWords = {{LiveCluster().project.patroniUnit(), error}};
    return facts;
}

TEST(MemberWait, AFatalErrorAtStartEndsTheWaitWithItsCause)
{
    const Project project = LiveCluster().project;
    const char *error = "FATAL: could not access file \"pg_cron\"";
    for (const Wait &wait :
         {waitUntilHealthy(project), waitForReplica(project, "pg3"), waitForReplica(project, "pg3", true)}) {
        const WaitState state = wait.check({withFailedPg3("start failed", error), {}, 12s, false});
        EXPECT_EQ(state.kind, Failed);
        EXPECT_EQ(state.error.code, "start-failed");
        EXPECT_EQ(state.error.evidence, error);
    }
}

TEST(MemberWait, AnErrorThatPatroniMayStillRepairDoesNotEndTheWait)
{
    const Project project = LiveCluster().project;
    for (const Wait &wait : {waitUntilHealthy(project), waitForReplica(project, "pg3")}) {
        EXPECT_EQ(judged(wait, withFailedPg3("start failed", "FATAL: from before the repair"), 2s), Pending);
        EXPECT_EQ(judged(wait, withFailedPg3("starting", "FATAL: from before the repair"), 20s), Progressing);
        const char *diverged = "FATAL: requested timeline 4 is not a child of this server's history";
        EXPECT_EQ(judged(wait, withFailedPg3("start failed", diverged), 20s), Pending);
    }
}

TEST(MemberWait, APatroniThatCannotStartEndsTheWaitOnlyIfTheMemberCheckConfirmsIt)
{
    const Project project = LiveCluster().project;
    ClusterFacts facts = withFailedPg3("stopped", "ValueError: from before the repair");
    facts["pg3"].patroni.reset();
    EXPECT_EQ(judged(waitForReplica(project, "pg3"), facts, 20s), Pending);
    const QJsonDocument state(
        QJsonObject{{"time", facts["pg3"].clock / 1000},
                    {"faults", QJsonArray()},
                    {"start_failures", QJsonArray{QJsonObject{{"program", "Patroni"}, {"message", "bad key"}}}}});
    facts["pg3"].files.insert(MemberCheckNames{project.cluster}.stateFile(),
                              {.kind = FileKind::File, .content = Secret(state.toJson())});
    EXPECT_EQ(waitForReplica(project, "pg3").check({facts, {}, 20s, false}).error.evidence, "bad key");
}

TEST(MemberWait, WaitsForALoadBalancerThatHasNotSeenTheLeaderYet)
{
    LiveCluster cluster;
    std::vector<ProxyFact> proxies = cluster.facts["lb1"].proxies.value_or(std::vector<ProxyFact>());
    for (ProxyFact &fact : proxies)
        fact.status = "DOWN";
    cluster.facts["lb1"].proxies = proxies;
    EXPECT_EQ(judged(waitUntilHealthy(cluster.project), cluster.facts), Pending);
}

TEST(MemberWait, WaitsForTheFirstReportOfAStandbySite)
{
    LiveCluster cluster;
    cluster.project.peerSite.cluster = "east";
    for (const char *name : {"pg1", "pg2", "pg3"})
        cluster.facts[name].patroniConfig = QJsonObject{{"standby_cluster", QJsonObject{{"host", "10.9.0.14"}}}};
    EXPECT_EQ(judged(waitUntilHealthy(cluster.project), cluster.facts), Pending);
    const QJsonDocument state(
        QJsonObject{{"time", cluster.facts["pg1"].clock / 1000}, {"site", QJsonObject{{"peer_leader", "pg4"}}}});
    cluster.facts["pg1"].files.insert(MemberCheckNames{cluster.project.cluster}.stateFile(),
                                      {.kind = FileKind::File, .content = Secret(state.toJson())});
    EXPECT_EQ(judged(waitUntilHealthy(cluster.project), cluster.facts), Met);
}

TEST(MemberWait, PollsUntilTheClusterIsHealthy)
{
    int polls = 0;
    const auto poll = [&](const std::stop_token &) { return withPg3(++polls < 3 ? "starting" : "streaming"); };
    EXPECT_EQ(runWait(waitUntilHealthy(LiveCluster().project), {poll, 1ms}, {}).state.kind, Met);
    EXPECT_EQ(polls, 3);
}

} // namespace
} // namespace howdah::test::member_wait_test
