#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::failover_alerts_test {
namespace {

/// Patroni answers HAProxy with 503 on every replica.
void takeReplicasOut(LiveCluster &cluster, const std::vector<ProxyFact> &more = {})
{
    std::vector<ProxyFact> proxies = cluster.facts["lb1"].proxies.value_or(std::vector<ProxyFact>());
    for (ProxyFact &fact : proxies) {
        if (fact.proxy == "replicas" && fact.server.startsWith("pg")) {
            fact.status = "DOWN";
            fact.check = "L7STS/503";
        }
    }
    proxies.insert(proxies.end(), more.begin(), more.end());
    cluster.facts["lb1"].proxies = proxies;
}

TEST(FailoverAlerts, AReadPortThatFallsBackIsOnlyAWarning)
{
    LiveCluster cluster;
    cluster.project.haproxy.readFallback = true;
    takeReplicasOut(cluster);
    EXPECT_TRUE(cluster.alert(AlertKind::Balancer).value_or(Alert()).what.contains("cannot connect"))
        << "the fallback is not deployed yet";

    takeReplicasOut(cluster, {{"fallback", "pg1", "UP", "", 3}, {"fallback", "pg2", "DOWN", ""}});
    const Alert alert = cluster.alert(AlertKind::Balancer).value_or(Alert());
    EXPECT_TRUE(alert.what.contains("routes read-only clients to the leader"));
    EXPECT_EQ(alert.level, AlertLevel::Warning);
    EXPECT_EQ(cluster.status().balancers.front().replicas.fallbackSessions, 3);
}

TEST(FailoverAlerts, AReplicaThatLagsIsNotBlamedOnTheNetwork)
{
    LiveCluster cluster;
    cluster.project.haproxy.maximumReplicaLag = 1 << 20;
    takeReplicasOut(cluster);
    EXPECT_EQ(cluster.alert(AlertKind::OutOfRotation).value_or(Alert()).cause,
              "its replay lag exceeded haproxy.maximum_replica_lag (1 MiB)");
}

TEST(FailoverAlerts, AHealthCheckInProgressDoesNotChangeTheCause)
{
    LiveCluster cluster;
    cluster.project.haproxy.maximumReplicaLag = 1 << 20;
    takeReplicasOut(cluster);
    const Alert before = cluster.alert(AlertKind::OutOfRotation).value_or(Alert());
    ASSERT_FALSE(before.cause.isEmpty());
    std::vector<ProxyFact> proxies = cluster.facts["lb1"].proxies.value_or(std::vector<ProxyFact>());
    for (ProxyFact &fact : proxies)
        fact.check.replace("/503", "/0");
    cluster.facts["lb1"].proxies = proxies;
    const Alert during = cluster.alert(AlertKind::OutOfRotation).value_or(Alert());
    EXPECT_EQ(during.cause, before.cause);
    EXPECT_EQ(during.next, before.next);
    EXPECT_EQ(healthCheckText("L7STS/0"), healthCheckText("L7STS/503"));
    EXPECT_NE(healthCheckText("L7STS/500"), healthCheckText("L7STS/503"));
}

TEST(FailoverAlerts, FailsafeModeAndQuorumStandbysAreKnownWithoutEtcd)
{
    LiveCluster cluster;
    for (HostFacts &facts : cluster.facts) {
        facts.patroniCluster.reset();
        facts.patroniConfig.reset();
    }
    EXPECT_FALSE(cluster.status().failsafeMode);
    QJsonObject answer = cluster.facts["pg2"].patroni.value_or(QJsonObject());
    answer.insert("failsafe_mode_is_active", true);
    answer.insert("quorum_standby", true);
    cluster.facts["pg2"].patroni = answer;
    EXPECT_TRUE(cluster.status().failsafeMode);
    EXPECT_EQ(cluster.status().members.at(1).role, MemberRole::QuorumStandby);
}

TEST(FailoverAlerts, ALeaderInFailsafeModeIsReportedAlthoughEtcdListsNone)
{
    LiveCluster cluster;
    cluster.setList([](QJsonObject &member) { member.insert("role", "replica"); });
    QJsonObject answer = cluster.facts["pg1"].patroni.value_or(QJsonObject());
    answer.insert("failsafe_mode_is_active", true);
    cluster.facts["pg1"].patroni = answer;
    EXPECT_EQ(cluster.status().leader, "pg1");
    EXPECT_FALSE(cluster.alert(AlertKind::NoLeader));
    EXPECT_TRUE(cluster.alert(AlertKind::StoreSilent).value_or(Alert()).what.contains("pg1 is running in failsafe"));
}

TEST(FailoverAlerts, QuorumCommitCannotBeSetByHandOnPatroni3)
{
    const LiveCluster cluster;
    ClusterStatus status = cluster.status();
    const PatchConfig quorum{QJsonObject{{"synchronous_mode", "quorum"}}};
    for (MemberStatus &member : status.members)
        member.patroni = "4.0.7";
    EXPECT_FALSE(forecast(quorum, cluster.project, status).refused);
    status.members.back().patroni = "3.0.2";
    EXPECT_EQ(forecast(quorum, cluster.project, status).refused.value_or(Error()).what,
              "Patroni 3.0.2 on pg3 does not support quorum commit");
}

} // namespace
} // namespace howdah::test::failover_alerts_test
