#include "core/project/availability/effective_patroni.h"
#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::asynchronous_limits_test {
namespace {

LiveCluster clusterWithMode(const QJsonValue &mode)
{
    LiveCluster cluster;
    cluster.facts["pg1"].patroniConfig = QJsonObject{
        {"synchronous_mode", mode}, {"maximum_lag_on_failover", unlimitedLag}, {"primary_start_timeout", 0}};
    return cluster;
}

TEST(AsynchronousLimits, ComeWithAPatchThatEndsSynchronousCommits)
{
    const auto sent = [](const QJsonObject &changes) {
        return std::get<PatchConfig>(decided(PatchConfig{changes}, clusterWithMode("quorum").status())).changes;
    };
    const QJsonObject local{{"postgresql", QJsonObject{{"parameters", QJsonObject{{"synchronous_commit", "local"}}}}}};
    for (const QJsonObject &changes :
         {QJsonObject{{"synchronous_mode", false}}, QJsonObject{{"synchronous_mode", QJsonValue::Null}}, local}) {
        EXPECT_EQ(sent(changes)["maximum_lag_on_failover"], 1048576);
        EXPECT_EQ(sent(changes)["primary_start_timeout"], 25);
    }
    for (const QJsonObject &changes : {QJsonObject{{"synchronous_mode", true}}, QJsonObject{{"loop_wait", 3}}})
        EXPECT_EQ(sent(changes), changes);
}

TEST(AsynchronousLimits, AreAProblemIfTheModeWasTurnedOffWithoutThem)
{
    EXPECT_TRUE(clusterWithMode(false).alert(AlertKind::UnsafeSetting));
    EXPECT_FALSE(clusterWithMode("quorum").alert(AlertKind::UnsafeSetting));
}

} // namespace
} // namespace howdah::test::asynchronous_limits_test
