#include "core/cluster/status/cluster_operation.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::operation_alerts_test {
namespace {

class OperationAlerts : public testing::Test {
protected:
    void run(const char *kind, const char *member = "")
    {
        cluster_.facts["pg3"].operations.runs = {{cluster_.project.cluster, kind, member, "ada@laptop", cluster_.now}};
    }
    void stop(const char *member)
    {
        cluster_.setList([&](QJsonObject &entry) {
            if (entry["name"] == member)
                entry = {};
        });
    }
    [[nodiscard]] Alert alert(AlertKind kind) const
    {
        EXPECT_TRUE(cluster_.alert(kind)) << name(kind).toStdString();
        return cluster_.alert(kind).value_or(Alert());
    }
    [[nodiscard]] QJsonValue json() const { return operationJson(operationOf(cluster_.project, cluster_.facts)); }

    LiveCluster cluster_;
};

TEST_F(OperationAlerts, AnOutageDuringAnUpgradeStaysAProblemWithoutRepairAdvice)
{
    stop("pg1");
    const Alert unplanned = alert(AlertKind::NoLeader);
    EXPECT_FALSE(unplanned.isExpected);
    for (const char *kind : {"deploy", "upgrade"}) {
        run(kind);
        EXPECT_FALSE(alert(AlertKind::NoLeader).isExpected) << kind << " has not begun";
    }
    cluster_.facts["pg2"].operations.upgrade = UpgradeFact();
    EXPECT_TRUE(alert(AlertKind::NoLeader).isExpected);
    EXPECT_EQ(alert(AlertKind::NoLeader).level, AlertLevel::Problem);
    EXPECT_NE(alert(AlertKind::NoLeader).next, unplanned.next);
    EXPECT_EQ(alert(AlertKind::OperationRunning).level, AlertLevel::Notice);
    EXPECT_FALSE(isHealthy(cluster_.status(), cluster_.alerts()));
}

TEST_F(OperationAlerts, ARunningOperationAloneIsHealthy)
{
    run("deploy");
    EXPECT_EQ(cluster_.alerts().size(), 1U);
    EXPECT_TRUE(isHealthy(cluster_.status(), cluster_.alerts()));
}

TEST_F(OperationAlerts, WhatTheOperationCannotCauseKeepsItsAdvice)
{
    cluster_.lose("lb1");
    run("restore");
    EXPECT_FALSE(alert(AlertKind::HostNotReached).isExpected);
    run("remove", "pg3");
    EXPECT_FALSE(alert(AlertKind::HostNotReached).isExpected);
    run("update");
    EXPECT_TRUE(alert(AlertKind::HostNotReached).isExpected);

    stop("pg2");
    for (const auto &[kind, member, isExpected] : {std::tuple{"reinit", "pg2", true},
                                                   {"reinit", "pg3", false},
                                                   {"upgrade-rehearsal", "", false},
                                                   {"future", "", false}}) {
        run(kind, member);
        EXPECT_EQ(alert(AlertKind::MemberMissing).isExpected, isExpected) << kind << ' ' << member;
    }
    stop("pg1");
    run("reinit", "pg2");
    EXPECT_FALSE(alert(AlertKind::NoLeader).isExpected);
}

TEST_F(OperationAlerts, TheRunOfAnotherClusterOnTheHostIsIgnored)
{
    run("upgrade");
    cluster_.facts["pg3"].operations.runs.front().cluster = "other";
    EXPECT_TRUE(cluster_.alerts().empty());
}

TEST_F(OperationAlerts, AnInterruptedUpgradeExplainsTheOutageUntilTheMembersServe)
{
    stop("pg1");
    cluster_.facts["pg1"].operations.upgrade = UpgradeFact();
    EXPECT_EQ(cluster_.alerts().front().kind, AlertKind::OperationInterrupted);
    EXPECT_TRUE(alert(AlertKind::NoLeader).isExpected);
    cluster_.facts["pg2"].operations.upgrade = UpgradeFact{.isServing = true};
    EXPECT_EQ(alert(AlertKind::OperationInterrupted).level, AlertLevel::Warning);
    EXPECT_FALSE(alert(AlertKind::NoLeader).isExpected);
}

TEST_F(OperationAlerts, AnUnfinishedDeploymentIsAWarningThatExplainsNothing)
{
    stop("pg1");
    cluster_.facts["pg1"].operations.deployment = DeploymentFact{false, "ada@laptop", cluster_.now};
    cluster_.facts["pg2"].operations.deployment = DeploymentFact{true, "ada@laptop", cluster_.now.addDays(-1)};
    EXPECT_EQ(alert(AlertKind::OperationInterrupted).level, AlertLevel::Warning);
    EXPECT_FALSE(alert(AlertKind::NoLeader).isExpected);
    run("deploy");
    EXPECT_FALSE(cluster_.alert(AlertKind::OperationInterrupted));
    cluster_.facts["pg3"].operations = {{}, DeploymentFact{true, "ada@laptop", cluster_.now}, {}};
    EXPECT_TRUE(json().isNull());
}

TEST_F(OperationAlerts, DataWithoutServicesAndRecordIsADecommissionedCluster)
{
    for (const char *member : {"pg1", "pg2", "pg3"}) {
        HostFacts &facts = cluster_.facts[member] = {};
        facts.host = member;
        facts.units["patroni_prod.service"] = {};
        facts.control["/data1/data_prod"] = {};
    }
    ASSERT_EQ(cluster_.alerts().size(), 1U);
    EXPECT_EQ(cluster_.alerts().front().kind, AlertKind::Decommissioned);
    EXPECT_FALSE(isHealthy(cluster_.status(), cluster_.alerts()));
    cluster_.facts["pg2"].operations.deployment = DeploymentFact{true, "ada@laptop", cluster_.now};
    EXPECT_FALSE(cluster_.alert(AlertKind::Decommissioned));
}

TEST_F(OperationAlerts, TheJsonHasThePromisedFields)
{
    std::vector<QJsonValue> samples{QJsonObject{{"operation", json()}}};
    cluster_.facts["pg1"].operations.upgrade = UpgradeFact();
    EXPECT_EQ(json()["state"], "interrupted");
    samples.emplace_back(QJsonObject{{"operation", json()}});
    run("restart", "pg2");
    EXPECT_EQ(json()["state"], "running");
    samples.emplace_back(QJsonObject{{"operation", json()}});
    expectPromised("operation-state.txt", samples);
}

} // namespace
} // namespace howdah::test::operation_alerts_test
