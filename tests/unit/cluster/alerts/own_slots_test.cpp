// Logical replication slots that Patroni does not take along.

#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::own_slots_test {
namespace {

class OwnSlots : public testing::Test {
protected:
    OwnSlots()
    {
        for (HostFacts &facts : cluster_.facts) {
            if (facts.patroni)
                facts.patroniConfig = QJsonObject{{"slots", QJsonObject{{"cdc", QJsonObject{{"type", "logical"}}}}}};
        }
        cluster_.facts["pg1"].live->logicalSlots = QStringList{"cdc", "feed"};
    }
    [[nodiscard]] std::string switchover() const
    {
        return forecast(Switchover{"pg2"}, cluster_.project, cluster_.status()).effects.join('\n').toStdString();
    }

    LiveCluster cluster_;
};

} // namespace

TEST_F(OwnSlots, AreNamedBeforeASwitchover)
{
    EXPECT_NE(switchover().find("do not move to the new leader: feed."), std::string::npos) << switchover();
    EXPECT_FALSE(cluster_.alert(AlertKind::LeftSlot));
    cluster_.facts["pg1"].live->logicalSlots.removeLast();
    EXPECT_EQ(switchover().find("do not move to the new leader"), std::string::npos) << switchover();
}

TEST_F(OwnSlots, ThatWereLeftBehindAreAWarning)
{
    cluster_.facts["pg2"].live->logicalSlots = QStringList{"cdc", "feed"};
    const std::optional<Alert> alert = cluster_.alert(AlertKind::LeftSlot);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->host, "pg2");
    EXPECT_EQ(alert->level, AlertLevel::Warning);
    EXPECT_TRUE(alert->next.contains("pg_drop_replication_slot('feed')")) << alert->next.toStdString();
}

TEST_F(OwnSlots, AreUnknownWithoutPatronisConfiguration)
{
    cluster_.facts["pg2"].live->logicalSlots = QStringList{"cdc"};
    for (HostFacts &facts : cluster_.facts)
        facts.patroniConfig.reset();
    EXPECT_FALSE(cluster_.alert(AlertKind::LeftSlot));
}

} // namespace howdah::test::own_slots_test
