#include "core/cluster/alerts/nagios_line.h"
#include "core/cluster/journal/journal_line.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::endpoint_alerts_test {
namespace {

using testing::HasSubstr;

class EndpointAlerts : public testing::Test {
protected:
    EndpointAlerts() { cluster.addEndpoints(); }

    /// "KIND LEVEL SUBJECT" of each alert about the pooler or the virtual IP.
    static std::string listed(const std::vector<Alert> &alerts)
    {
        QStringList lines;
        for (const Alert &alert : alerts) {
            if (alert.kind >= AlertKind::PoolerDown && alert.kind <= AlertKind::KeepalivedDown)
                lines << QStringList{name(alert.kind), name(alert.level), alert.subject}.join(' ').trimmed();
        }
        return lines.join("; ").toStdString();
    }
    [[nodiscard]] std::string raised() const { return listed(cluster.alerts()); }
    [[nodiscard]] bool healthy() const { return isHealthy(cluster.status(), cluster.alerts()); }
    [[nodiscard]] std::string cause(AlertKind kind) const
    {
        return cluster.alert(kind).value_or(Alert()).cause.toStdString();
    }
    PoolerFact &figures() { return cluster.facts["lb1"].poolers[6432]; }
    void poll(const char *host)
    {
        cluster.now = cluster.now.addSecs(3);
        cluster.facts[host].clock = cluster.now.toMSecsSinceEpoch();
    }

    LiveCluster cluster;
};

TEST_F(EndpointAlerts, NoneWhileAllIsWellOrWithoutTheFeatures)
{
    EXPECT_EQ(raised(), "");
    EXPECT_TRUE(healthy());
    EXPECT_EQ(virtualIpHolders(cluster.status().balancers), QStringList{"lb1"});
    EXPECT_EQ(listed(LiveCluster().alerts()), "");
}

TEST_F(EndpointAlerts, APoolerThatIsStoppedSilentOrNotInstalledIsAProblem)
{
    UnitFact &unit = cluster.facts["lb2"].units["pgbouncer_demo@replica.service"];
    unit.active = "reloading";
    EXPECT_EQ(raised(), "");
    unit.active = "failed";
    EXPECT_EQ(raised(), "pooler-down problem lb2:6433");
    EXPECT_THAT(cause(AlertKind::PoolerDown), HasSubstr("is failed"));
    unit.load = "not-found";
    EXPECT_THAT(cause(AlertKind::PoolerDown), HasSubstr("is not installed"));
    unit.active = "active";
    cluster.facts["lb2"].poolers.remove(6433);
    EXPECT_THAT(cause(AlertKind::PoolerDown), HasSubstr("did not answer"));
    EXPECT_FALSE(healthy());
    EXPECT_TRUE(cluster.status().isHealthy()) << "an operation can still repair it";
}

TEST_F(EndpointAlerts, ClientsMayWaitBriefly)
{
    figures().waiting = 30;
    figures().longestWait = 14'999;
    EXPECT_EQ(raised(), "");
    figures().longestWait = 15'000;
    EXPECT_EQ(raised(), "pooler-waiting warning lb1:6432");
}

TEST_F(EndpointAlerts, APlannedPauseRaisesNothingAndALongOneIsAProblem)
{
    figures() = {.waiting = 200, .longestWait = 59'000, .maxClients = 2000, .paused = true, .pausedFor = 59};
    EXPECT_EQ(raised(), "");
    EXPECT_TRUE(healthy());
    figures() = {.maxClients = 2000, .paused = true, .pausedFor = 60};
    EXPECT_EQ(raised(), "pooler-paused problem lb1:6432");
    figures() = {.waiting = 1, .longestWait = 60'000, .maxClients = 2000, .paused = true};
    EXPECT_EQ(raised(), "pooler-paused problem lb1:6432") << "without its start, the longest wait counts";
}

TEST_F(EndpointAlerts, WaitingClientsCountTowardTheLimit)
{
    figures().active = 1799;
    EXPECT_EQ(raised(), "");
    figures().waiting = 1;
    EXPECT_EQ(raised(), "pooler-clients warning lb1:6432");
}

TEST_F(EndpointAlerts, TheVirtualIpNeedsExactlyOneHolder)
{
    cluster.facts["lb2"].network = cluster.facts["lb1"].network;
    EXPECT_EQ(raised(), "virtual-ip-duplicate problem");
    for (const char *host : {"lb1", "lb2"})
        cluster.facts[host].network.interfaces.pop_back();
    EXPECT_EQ(raised(), "virtual-ip-missing problem");
    cluster.lose("lb1");
    EXPECT_EQ(raised(), "virtual-ip-missing unknown");
    cluster.failures.clear();
    EXPECT_EQ(raised(), "") << "lb1 was not polled yet";
}

TEST_F(EndpointAlerts, AnOldSampleOfTheFormerHolderIsNoProblem)
{
    poll("lb1");
    std::vector<Alert> alerts = cluster.alerts();
    cluster.facts["lb2"].network = cluster.facts["lb1"].network;
    for (int round = 0; round < 3; ++round) {
        poll("lb2");
        alerts = cluster.alerts(&alerts);
        EXPECT_EQ(listed(alerts), "virtual-ip-duplicate unknown");
    }
    poll("lb1");
    EXPECT_EQ(listed(cluster.alerts(&alerts)), "virtual-ip-duplicate problem");
}

TEST_F(EndpointAlerts, AStandbyWithoutKeepalivedIsAWarning)
{
    cluster.facts["lb2"].units["keepalived_demo.service"].active = "inactive";
    EXPECT_EQ(raised(), "keepalived-down warning lb2");
}

TEST_F(EndpointAlerts, NagiosGetsTheWorstFigures)
{
    const auto line = [](const LiveCluster &of) {
        return nagiosResult({of.project, of.status(), of.facts, of.failures, of.now}, of.alerts()).line.toStdString();
    };
    figures() = {.active = 990, .waiting = 10, .longestWait = 1250, .maxClients = 2000};
    EXPECT_THAT(line(cluster), testing::EndsWith(" pooler_waiting=10;;;0 pooler_wait=1250ms;15000;;0 "
                                                 "pooler_clients=50%;90;;0;100 virtual_ip_holders=1;;1:1;0"));
    EXPECT_THAT(line(LiveCluster()), testing::Not(testing::ContainsRegex("pooler|virtual")));
}

TEST_F(EndpointAlerts, TheLogsIncludeTheirServices)
{
    EXPECT_EQ(clusterUnits(cluster.project, cluster.project.hosts.back()),
              (QStringList{"haproxy.service", "pgbouncer_demo@primary.service", "pgbouncer_demo@replica.service",
                           "keepalived_demo.service", "reload_watch_demo.service"}));
}

} // namespace
} // namespace howdah::test::endpoint_alerts_test
