// Nobody leads, and waiting does not help: who is on the newest timeline has the lower position.

#include "core/cluster/status/held_election.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::held_election_test {
namespace {

/// pg1 led on timeline 6 and wrote on when it was cut off; pg2 led on 7 and is off; pg3 has its rows.
class Held : public testing::Test {
protected:
    Held()
    {
        cluster_.lose("pg2");
        cluster_.setList([](QJsonObject &member) {
            if (member["name"] == "pg2")
                member = {};
            else
                member["role"] = "replica";
        });
        at("pg1", 6, 0x1F000000);
        at("pg3", 7, 0x11041118);
    }

    void at(const char *member, int timeline, qint64 position)
    {
        HostFacts &facts = cluster_.facts[member];
        facts.live->inRecovery = true;
        facts.patroni =
            QJsonObject{{"state", "running"},
                        {"role", "replica"},
                        {"timeline", timeline},
                        {"xlog", QJsonObject{{"received_location", position}, {"replayed_location", position}}}};
    }
    [[nodiscard]] Alert noLeader() const { return cluster_.alert(AlertKind::NoLeader).value_or(Alert()); }

    LiveCluster cluster_;
};

} // namespace

TEST_F(Held, TheWayOutIsAFailoverToTheNewestTimeline)
{
    const Alert alert = noLeader();
    EXPECT_EQ(alert.level, AlertLevel::Problem);
    EXPECT_TRUE(alert.cause.contains("pg1 is on the older timeline 6")) << alert.cause.toStdString();
    EXPECT_TRUE(alert.next.contains("howdahctl failover PROJECT pg3")) << alert.next.toStdString();
    EXPECT_TRUE(alert.next.contains("Bring pg2 back online")) << alert.next.toStdString();
    for (const Alert &other : cluster_.alerts()) {
        for (const char *advice : {"howdahctl reinit", "Reinitialize"})
            EXPECT_FALSE(other.next.contains(advice)) << other.next.toStdString();
    }
}

TEST_F(Held, APauseDoesNotChangeIt)
{
    for (HostFacts &facts : cluster_.facts) {
        if (facts.patroniCluster)
            facts.patroniCluster->insert("pause", true);
    }
    EXPECT_TRUE(noLeader().next.contains("howdahctl failover PROJECT pg3")) << noLeader().next.toStdString();
}

TEST_F(Held, AnElectionThatOneCanWinIsWaitedFor)
{
    at("pg1", 6, 0x11041118);
    EXPECT_TRUE(noLeader().patience.seconds > 0) << noLeader().next.toStdString();
    at("pg1", 6, 0x1F000000);
    cluster_.setList([](QJsonObject &member) {
        if (member["name"] == "pg1")
            member["tags"] = QJsonObject{{"nofailover", true}};
    });
    EXPECT_TRUE(noLeader().patience.seconds > 0) << "Patroni asks nobody who is tagged nofailover";
}

TEST_F(Held, WithoutEtcdsQuorumThatComesFirst)
{
    for (const char *name : {"pg1", "pg3"})
        cluster_.facts[name].etcdHealth = QJsonObject{{"health", "false"}};
    EXPECT_TRUE(noLeader().next.contains("etcd")) << noLeader().next.toStdString();
}

// Only who led last was on the newest timeline.
TEST_F(Held, WhoHasTheNewestTimelineIsToComeBack)
{
    cluster_.lose("pg3");
    cluster_.setList([](QJsonObject &member) {
        if (member["name"] == "pg3")
            member = {};
    });
    cluster_.facts["pg1"].patroniHistory =
        QJsonArray{QJsonArray{5, 1, "no recovery target specified"}, QJsonArray{6, 2, "no recovery target specified"}};
    const Alert alert = noLeader();
    EXPECT_TRUE(alert.cause.contains("timeline 7")) << alert.cause.toStdString();
    EXPECT_TRUE(alert.next.startsWith("Bring pg2, pg3 back online")) << alert.next.toStdString();
    EXPECT_TRUE(alert.next.endsWith("howdahctl failover PROJECT pg1.")) << alert.next.toStdString();
    cluster_.facts["pg1"].patroniHistory->removeLast();
    EXPECT_TRUE(noLeader().patience.seconds > 0) << noLeader().next.toStdString();
}

} // namespace howdah::test::held_election_test
