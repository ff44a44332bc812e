#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::watchdog_alerts_test {
namespace {

TEST(WatchdogAlerts, AMemberWithoutItsRequiredWatchdogIsReported)
{
    LiveCluster cluster;
    EXPECT_FALSE(cluster.alert(AlertKind::Watchdog));
    QJsonObject answer = cluster.facts["pg2"].patroni.value_or(QJsonObject{{"state", "running"}, {"role", "replica"}});
    answer.insert("watchdog_failed", true);
    cluster.facts["pg2"].patroni = answer;
    const auto alert = cluster.alert(AlertKind::Watchdog);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->host, "pg2");
    EXPECT_EQ(alert->level, AlertLevel::Warning);
    const QJsonObject json = toJson(cluster.status());
    EXPECT_EQ(json["members"][0]["watchdog_failed"], QJsonValue(false));
    EXPECT_EQ(json["members"][1]["watchdog_failed"], QJsonValue(true));
}

TEST(WatchdogAlerts, ItIsTheCauseIfNoMemberCanBecomeTheLeader)
{
    LiveCluster cluster;
    for (const char *name : {"pg1", "pg2", "pg3"})
        cluster.facts[name].patroni = QJsonObject{{"state", "running"}, {"role", "replica"}, {"watchdog_failed", true}};
    cluster.setList([](QJsonObject &member) { member["role"] = "replica"; });
    const auto alert = cluster.alert(AlertKind::NoLeader);
    ASSERT_TRUE(alert);
    EXPECT_TRUE(alert->cause.contains("watchdog")) << alert->cause.toStdString();
    EXPECT_TRUE(alert->next.contains("prepare the watchdog")) << alert->next.toStdString();
}

} // namespace
} // namespace howdah::test::watchdog_alerts_test
