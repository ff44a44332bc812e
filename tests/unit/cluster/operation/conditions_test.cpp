#include "core/cluster/operation/conditions.h"

#include "core/base/task_table.h"
#include "core/cluster/alerts/alert_table.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::conditions_test {

class Conditions : public testing::Test {
protected:
    /// "name gate", for those that require more than a warning.
    [[nodiscard]] std::string obstacles(const OperationIntent &intent) const
    {
        const ClusterStatus status = clusterStatus(cluster_.project, cluster_.facts);
        const QMap<QString, Error> failures;
        QStringList found;
        for (const Condition &condition :
             conditionsFor(intent, {cluster_.project, status, cluster_.facts, failures, {}}, cluster_.alerts())) {
            if (condition.gate > Gate::Warn)
                found << condition.name + (condition.gate == Gate::Refuse ? " refuse" : " confirm");
        }
        return found.join(", ").toStdString();
    }

    void setStates(const QMap<QString, QString> &states)
    {
        cluster_.setList([&](QJsonObject &member) {
            member["state"] = states.value(member["name"].toString(), member["state"].toString());
            member["pending_restart"] = true;
        });
        for (HostFacts &host : cluster_.facts) {
            if (host.patroni && states.contains(host.host))
                host.patroni->insert("state", states.value(host.host));
        }
    }

    LiveCluster cluster_;
};

TEST_F(Conditions, EveryWorkflowHasAClassAndRepairsAreAlwaysAvailable)
{
    for (const TaskRow &row : taskTable())
        EXPECT_TRUE(*row.runTitle == '\0' || operationClassOf(QString::fromLatin1(row.name))) << row.name;
    const ClusterStatus status = clusterStatus(cluster_.project, cluster_.facts);
    const QMap<QString, Error> failures;
    std::vector<Alert> all;
    for (const AlertDefinition &definition : alertDefinitions()) {
        if (definition.kind)
            all.push_back({*definition.kind, AlertLevel::Problem, {}, "pg1", {}, {}, {}, {}});
    }
    for (const QString name : {"failover", "recover", "restore", "reinit", "start", "return", "config", "deploy"}) {
        const OperationIntent intent{operationClassOf(name).value_or(OperationClass::Maintenance), "pg1"};
        EXPECT_TRUE(conditionsFor(intent, {cluster_.project, status, cluster_.facts, failures, {}}, all).empty());
    }
}

TEST_F(Conditions, AStopAsksWhereTakingOutIsRefused)
{
    const auto stop = [&](const char *host, ServiceId service) {
        return obstacles({OperationClass::Stop, host, {}, service});
    };
    EXPECT_EQ(stop("pg2", ServiceId::Etcd), "");
    EXPECT_EQ(stop("lb1", ServiceId::Haproxy), "last-balancer confirm");
    EXPECT_EQ(obstacles({OperationClass::TakeOut, "lb1"}), "last-balancer confirm");
    cluster_.lose("pg3");
    EXPECT_EQ(stop("pg2", ServiceId::Etcd), "loses-quorum confirm");
    EXPECT_EQ(obstacles({OperationClass::TakeOut, "pg2"}), "loses-quorum refuse");
}

TEST_F(Conditions, AHealthyClusterHoldsNothingBack)
{
    for (const OperationClass kind : {OperationClass::Switchover, OperationClass::Restart, OperationClass::Maintenance})
        EXPECT_EQ(obstacles({kind, "pg1", "pg2"}), "");
}

TEST_F(Conditions, ACandidateNeedsARouteFromEachLoadBalancerThatServes)
{
    const auto setServers = [&](const QString &member, const QString &status, const QString &check) {
        std::vector<ProxyFact> proxies = cluster_.facts["lb1"].proxies.value_or(std::vector<ProxyFact>());
        for (ProxyFact &fact : proxies) {
            if (fact.server == member)
                fact = {fact.proxy, member, status, check};
        }
        cluster_.facts["lb1"].proxies = proxies;
    };
    for (const auto &[status, check] : {std::pair{"MAINT (resolution)", ""}, {"DOWN", "L4TOUT"}, {"DOWN", "L6RSP"}}) {
        setServers("pg2", status, check);
        EXPECT_EQ(obstacles({OperationClass::Switchover, "pg1", "pg2"}), "not-routed refuse") << status;
        EXPECT_EQ(obstacles({OperationClass::Switchover, "pg1", "pg3"}), "");
        EXPECT_EQ(std::get<Switchover>(decided(Switchover{}, cluster_.status())).candidate, "pg3");
    }
    setServers("pg1", "DOWN", "L4TOUT");
    EXPECT_EQ(obstacles({OperationClass::Switchover, "pg1", "pg2"}), "");
}

TEST_F(Conditions, AMemberThatHasRecoveredFromAFenceMayBeTheCandidate)
{
    const ClusterStatus status = clusterStatus(cluster_.project, cluster_.facts);
    const QMap<QString, Error> failures;
    const auto gateWith = [&](AlertLevel level) {
        return conditionsFor({OperationClass::Switchover, "pg1", "pg2"},
                             {cluster_.project, status, cluster_.facts, failures, {}},
                             {{AlertKind::MemberFenced, level, {}, "pg2", {}, {}, {}, {}}})
            .at(0)
            .gate;
    };
    EXPECT_EQ(gateWith(AlertLevel::Problem), Gate::Refuse);
    EXPECT_EQ(gateWith(AlertLevel::Notice), Gate::Warn);
}

TEST_F(Conditions, OnlyTheCandidateMustStream)
{
    setStates({{"pg2", "in archive recovery"}});
    EXPECT_EQ(obstacles({OperationClass::Switchover, "pg1", "pg2"}), "not-streaming refuse");
    EXPECT_EQ(obstacles({OperationClass::Switchover, "pg1", "pg3"}), "");
}

TEST_F(Conditions, TheLastMemberIsNeitherRestartedNorAdvisedToButAFailedOneIs)
{
    setStates({{"pg2", "stopped"}, {"pg3", "stopped"}});
    cluster_.facts["pg1"].live.emplace();
    EXPECT_EQ(obstacles({OperationClass::Restart, "pg1"}), "last-running-member confirm");
    EXPECT_EQ(obstacles({OperationClass::Restart, "pg2"}), "");
    for (const Alert &alert : cluster_.alerts())
        EXPECT_EQ(alert.isDeferred, alert.kind == AlertKind::PendingRestart);
}

TEST_F(Conditions, ARunningOperationExplainsOnlyTheHostOfItsStep)
{
    const auto expected = [&] {
        QStringList hosts;
        for (const Alert &alert : cluster_.alerts()) {
            if (alert.kind == AlertKind::MemberState && alert.isExpected)
                hosts << alert.host;
        }
        return hosts.join(' ').toStdString();
    };
    cluster_.facts["pg1"].operations.runs = {{cluster_.project.cluster, "rolling-restart", {}, "dba", {}, {"pg3"}}};
    setStates({{"pg2", "stopped"}, {"pg3", "restarting"}});
    EXPECT_EQ(expected(), "pg3");
    setStates({{"pg3", "start failed"}});
    EXPECT_EQ(expected(), "");

    setStates({{"pg3", "stopped"}});
    for (HostFacts &host : cluster_.facts)
        host.operations.deployment.emplace();
    for (const char *kind : {"deploy", "restore"}) {
        cluster_.facts["pg1"].operations.runs = {{cluster_.project.cluster, kind, {}, "dba", {}, {noInterruptedHost}}};
        EXPECT_EQ(expected(), "") << kind;
        cluster_.facts["pg1"].operations.runs.front().interrupted.clear();
        EXPECT_EQ(expected(), "pg2 pg3") << kind;
    }
}

TEST_F(Conditions, AReplicaTellsWhatTheLeaderCannotAboutData)
{
    cluster_.facts.remove("pg1");
    cluster_.facts["pg2"].live.emplace().localCommits = {{"batch", ""}};
    cluster_.facts["pg2"].member.emplace().unloggedOnReplica = {"app.public.sessions"};
    const ClusterStatus status = clusterStatus(cluster_.project, cluster_.facts);
    EXPECT_TRUE(status.localCommits.join(' ').contains("batch"));
    OperationForecast forecast;
    addUnloggedTables(forecast, status);
    EXPECT_TRUE(forecast.warnings.join(' ').contains("app.public.sessions"));
}

} // namespace howdah::test::conditions_test
