#include "core/cluster/operation/logical_effects.h"
#include "core/project/availability/withheld_slots.h"
#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::logical_alerts_test {
namespace {

void configure(LiveCluster &cluster, const QJsonObject &config)
{
    for (HostFacts &facts : cluster.facts) {
        if (facts.patroni)
            facts.patroniConfig = config;
    }
}

std::optional<AlertLevel> levelOf(const LiveCluster &cluster, AlertKind kind)
{
    const std::optional<Alert> alert = cluster.alert(kind);
    return alert ? std::optional(alert->level) : std::nullopt;
}

QString refusalOf(const LiveCluster &cluster, const ReleaseSlots &operation)
{
    return forecast(operation, cluster.project, cluster.status()).refused.value_or(Error()).code;
}

TEST(LogicalAlerts, AWithheldSlotIsAProblemUntilItIsReleased)
{
    LiveCluster cluster;
    const std::vector<LogicalSlot> cdc{{"cdc", "app"}};
    configure(cluster, {{withheldSlotsKey, releasingPatch(cdc).value(declaredSlotsKey)}});
    EXPECT_EQ(levelOf(cluster, AlertKind::SlotWithheld), AlertLevel::Problem);
    EXPECT_EQ(refusalOf(cluster, {}), "");
    EXPECT_EQ(refusalOf(cluster, {QStringList{"cdc", "other"}}), "nothing-to-do");
    configure(cluster, releasingPatch(cdc));
    EXPECT_FALSE(cluster.alert(AlertKind::SlotWithheld));
    EXPECT_EQ(refusalOf(cluster, {}), "nothing-to-do");
}

TEST(LogicalAlerts, ASubscriptionIsSafeOnlyIfItAndTheClusterAreSynchronous)
{
    LiveCluster cluster;
    SubscriptionFact &feed = cluster.facts["pg1"].live->risks.subscriptions.emplace_back();
    feed = {.name = "feed", .database = "app", .enabled = true};
    EXPECT_EQ(levelOf(cluster, AlertKind::SubscriptionUnsafe), AlertLevel::Notice);
    configure(cluster, {{"synchronous_mode", true}});
    EXPECT_FALSE(cluster.alert(AlertKind::SubscriptionUnsafe));
    feed.asynchronous = true;
    EXPECT_EQ(levelOf(cluster, AlertKind::SubscriptionUnsafe), AlertLevel::Warning);
    EXPECT_FALSE(cluster.alert(AlertKind::SubscriptionFailing));
    feed.failing = true;
    EXPECT_EQ(levelOf(cluster, AlertKind::SubscriptionFailing), AlertLevel::Warning);
}

TEST(LogicalAlerts, AReplicaNeedsAUsableCopyOfEachDeclaredSlot)
{
    LiveCluster cluster;
    configure(cluster, releasingPatch({{"cdc", "app"}}));
    EXPECT_TRUE(cluster.status().logical.unusableCopies.isEmpty()); // the leader lacks it too
    cluster.facts["pg1"].live->risks.replicationSlots = {{.name = "cdc", .active = true}};
    cluster.facts["pg2"].live->risks.replicationSlots = {{.name = "cdc", .lost = true}};
    cluster.facts["pg3"].live->risks.replicationSlots = {{.name = "cdc"}};
    EXPECT_EQ(cluster.status().logical.unusableCopies.keys(), QStringList{"pg2"});
    EXPECT_EQ(cluster.alert(AlertKind::SlotLost).value_or(Alert()).host, "pg2");

    const auto losses = [&](const Switchover &switchover) {
        return forecast(switchover, cluster.project, cluster.status()).peril.losses.size();
    };
    EXPECT_EQ(std::get<Switchover>(decided(Switchover{}, cluster.status())).candidate, "pg3");
    EXPECT_EQ(losses({"pg3"}), 0U);
    EXPECT_EQ(losses({"pg2"}), 1U);
    EXPECT_EQ(losses({{}, QDateTime::currentDateTimeUtc().addDays(1)}), 1U);
    EXPECT_EQ(forecast(ServiceOrder{"pg1"}, cluster.project, cluster.status()).peril.losses.size(), 1U);
    cluster.facts["pg3"].live.reset();
    EXPECT_EQ(losses({"pg3"}), 1U);
}

TEST(LogicalEffects, APromotionWarnsOnlyOfTheCandidatesCopies)
{
    LiveCluster cluster;
    configure(cluster, releasingPatch({{"cdc", "app"}}));
    cluster.facts["pg1"].live->risks.replicationSlots = {{.name = "cdc", .active = true}};
    cluster.facts["pg3"].live->risks.replicationSlots = {{.name = "cdc"}};
    ClusterStatus status = cluster.status();
    const auto warnsOfPg2 = [&](const Operation &operation) {
        const OperationForecast seen = forecast(operation, cluster.project, status);
        EXPECT_FALSE(seen.refused);
        return !seen.effects.filter("pg2").filter("cdc").isEmpty();
    };
    EXPECT_TRUE(warnsOfPg2(Switchover{"pg2"}));
    EXPECT_FALSE(warnsOfPg2(Switchover{"pg3"}));
    EXPECT_TRUE(warnsOfPg2(Switchover{{}, QDateTime::currentDateTimeUtc().addDays(1)}));
    status.members[1].noFailover = true;
    EXPECT_FALSE(warnsOfPg2(Switchover{{}, QDateTime::currentDateTimeUtc().addDays(1)}));
    status.leader.clear();
    EXPECT_TRUE(warnsOfPg2(Failover{"pg2"}));
    EXPECT_FALSE(warnsOfPg2(Failover{"pg3"}));
}

TEST(LogicalAlerts, TheProjectSetsTheThresholdOfAnInactiveSlot)
{
    LiveCluster cluster;
    cluster.facts["pg1"].live->risks.replicationSlots = {{.name = "cdc", .retained = 100 << 20}};
    EXPECT_FALSE(cluster.alert(AlertKind::SlotRetention));
    cluster.project.thresholds.slotRetentionMegabytes = 100;
    EXPECT_TRUE(cluster.alert(AlertKind::SlotRetention));
}

TEST(LogicalEffects, AFailoverARestoreAndACloneNameEveryObject)
{
    const LogicalReplication logical{.present = {{"adhoc", "app"}, {"cdc", "app"}},
                                     .declared = {{"cdc", "app"}},
                                     .publications = {"app.sales"},
                                     .subscriptions = {{.name = "feed", .database = "shop"}}};
    ClusterStatus status;
    status.logical = logical;
    for (const QStringList &effects :
         {logicalEffectsOfFailover(status, {}), logicalEffectsOfRestore(logical), logicalEffectsOfClone(logical)}) {
        for (const char *name : {"adhoc", "cdc", "app.sales", "shop.feed"})
            EXPECT_TRUE(effects.join(' ').contains(name)) << name;
    }
    EXPECT_FALSE(logicalEffectsOfRecoveryFrom("app", true, logical).join(' ').contains("shop.feed"));
    EXPECT_TRUE(logicalEffectsOfRestore({}).isEmpty());
}

} // namespace
} // namespace howdah::test::logical_alerts_test
