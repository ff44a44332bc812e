// Replicas that do not follow: one whose WAL ends beyond its leader's, one that nobody serves, and those that only look so.

#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::following_test {
namespace {

constexpr qint64 written = 0xD000060;
constexpr qint64 beyond = 0xE0000A0;

/// pg3 as a copy that Patroni recovered in single-user mode: Patroni says that it streams and is 0 bytes behind.
class Ahead : public testing::Test {
protected:
    Ahead()
    {
        cluster_.facts["pg1"].patroni->insert("xlog", QJsonObject{{"location", written}});
        cluster_.facts["pg1"].live->replication = {{"pg2", "streaming", "async", 0, 0, {}},
                                                   {"pg3", "startup", "async", {}, {}, {}}};
        at("pg2", written);
        at("pg3", beyond);
    }

    void at(const char *member, qint64 position)
    {
        cluster_.facts[member].patroni->insert(
            "xlog", QJsonObject{{"received_location", position}, {"replayed_location", position}});
    }
    [[nodiscard]] std::optional<qint64> ahead(int member = 2) const
    {
        return cluster_.status().members.at(static_cast<std::size_t>(member)).ahead;
    }

    LiveCluster cluster_;
};

} // namespace

TEST_F(Ahead, IsAProblemAndNeverZeroBytesBehind)
{
    const ClusterStatus status = cluster_.status();
    EXPECT_EQ(status.members[2].ahead, beyond - written);
    EXPECT_FALSE(status.members[2].behind());
    EXPECT_FALSE(status.members[1].ahead);
    EXPECT_FALSE(status.isHealthy());
    EXPECT_EQ(toJson(status)["members"][2]["ahead_bytes"].toInteger(), beyond - written);

    const std::optional<Alert> alert = cluster_.alert(AlertKind::Ahead);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, AlertLevel::Problem);
    EXPECT_EQ(alert->host, "pg3");
    EXPECT_TRUE(alert->next.contains("howdahctl reinit PROJECT pg3")) << alert->next.toStdString();
}

/// After an election that such a member has won, the others are ahead of it, and have the rows.
TEST_F(Ahead, IsNotCopiedAnewWithoutALookWhereNobodyFollowsTheLeader)
{
    cluster_.facts["pg1"].live->replication.clear();
    at("pg2", beyond);
    const std::optional<Alert> alert = cluster_.alert(AlertKind::Ahead);
    ASSERT_TRUE(alert);
    for (const char *advice : {"howdahctl reinit", "Reinitialize"})
        EXPECT_FALSE(alert->next.contains(advice)) << alert->next.toStdString();
    EXPECT_TRUE(alert->next.contains("Compare")) << alert->next.toStdString();
}

/// The leader has passed it since.
TEST_F(Ahead, IsLateForAReasonLater)
{
    cluster_.facts["pg1"].patroni->insert("xlog", QJsonObject{{"location", beyond + 9'000'000}});
    cluster_.setList([](QJsonObject &member) {
        if (member["name"] == "pg3")
            member["lag"] = 9'000'000;
    });
    EXPECT_FALSE(ahead());
    const std::optional<Alert> alert = cluster_.alert(AlertKind::Lag);
    ASSERT_TRUE(alert);
    EXPECT_TRUE(alert->cause.contains("the replica is not streaming")) << alert->cause.toStdString();
}

/// Its connection has died without a word, and little was written since.
TEST_F(Ahead, AReplicaThatNobodyServesIsNamedBeforeItIsFarBehind)
{
    at("pg3", written);
    EXPECT_FALSE(cluster_.alert(AlertKind::Lag)) << "it is connecting";
    EXPECT_TRUE(cluster_.status().isHealthy());
    cluster_.facts["pg1"].live->replication.pop_back();
    const std::optional<Alert> alert = cluster_.alert(AlertKind::Lag);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->host, "pg3");
    EXPECT_TRUE(alert->next.contains("Check the network"));
    EXPECT_TRUE(cluster_.status().members[2].cutOff);
    EXPECT_FALSE(cluster_.status().isHealthy());
    cluster_.facts["pg2"].live.reset();
    EXPECT_FALSE(cluster_.alert(AlertKind::Lag)) << "pg2 may serve it";
}

/// The leader wrote on between the two answers.
TEST_F(Ahead, IsNobodyWhoStreams)
{
    cluster_.facts["pg1"].live->replication[1].state = "streaming";
    EXPECT_FALSE(ahead());
    // Also from another replica.
    cluster_.facts["pg1"].live->replication.pop_back();
    EXPECT_TRUE(ahead());
    cluster_.facts["pg2"].live->replication = {{"pg3", "streaming", "async", 0, 0, {}}};
    EXPECT_FALSE(ahead());
}

/// It may have begun to stream after the leader was asked.
TEST_F(Ahead, IsNobodyWhoHasJustStarted)
{
    cluster_.facts["pg1"].clock = cluster_.now.toMSecsSinceEpoch();
    cluster_.facts["pg3"].patroni->insert("postmaster_start_time", "2026-11-22 11:59:55.000+00:00");
    EXPECT_FALSE(ahead());
    cluster_.facts["pg3"].patroni->insert("postmaster_start_time", "2026-11-22 11:59:45.000+00:00");
    EXPECT_TRUE(ahead());
}

/// One that led until a moment ago is rewound by Patroni.
TEST_F(Ahead, IsNobodyOnAnotherTimelineOrWithoutALeaderThatAnswers)
{
    cluster_.facts["pg3"].patroni->insert("timeline", 1);
    EXPECT_FALSE(ahead());
    cluster_.facts["pg3"].patroni->insert("timeline", 2);
    EXPECT_TRUE(ahead());
    cluster_.facts["pg1"].live.reset();
    EXPECT_FALSE(ahead());
}

} // namespace howdah::test::following_test
