#include "core/workflow/operation/operation_handler.h"

#include "core/project/availability/pooler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::service_order_test {
namespace {

class ServiceOrders : public testing::Test {
protected:
    [[nodiscard]] OperationForecast seen(const ServiceOrder &order) const
    {
        return forecast(order, cluster_.project, cluster_.status());
    }
    [[nodiscard]] std::string effects(const ServiceOrder &order) const
    {
        return seen(order).effects.join(' ').toStdString();
    }
    [[nodiscard]] QString leader() const { return cluster_.status().leader; }
    [[nodiscard]] QString replica() const { return leader() == QLatin1String("pg2") ? "pg3" : "pg2"; }

    LiveCluster cluster_;
};

TEST_F(ServiceOrders, RunTheUnitOfTheHost)
{
    const ClusterStatus status = cluster_.status();
    const OperationCall call = handlerOf(ServiceOrder{"pg2", ServiceId::Patroni, false})->call(status);
    EXPECT_EQ(call.member, "pg2");
    ASSERT_TRUE(call.command);
    EXPECT_EQ(call.command->display(), QStringLiteral("systemctl stop patroni_%1.service").arg(status.cluster));
    EXPECT_EQ(handlerOf(ServiceOrder{"pg2", ServiceId::Etcd, true})->call(status).command->display(),
              "systemctl start etcd.service");
}

TEST_F(ServiceOrders, StoppingTheLeaderSaysWhoTakesOver)
{
    const OperationForecast forecast = seen({leader(), ServiceId::Patroni, false});
    EXPECT_FALSE(forecast.refused);
    EXPECT_EQ(forecast.danger, 2);
    EXPECT_TRUE(forecast.peril.isNone());
    EXPECT_NE(effects({leader(), ServiceId::Patroni, false}).find("is promoted"), std::string::npos);
    EXPECT_EQ(seen({replica(), ServiceId::Patroni, false}).danger, 1);
}

TEST_F(ServiceOrders, AVoterLessIsToldInVotes)
{
    EXPECT_NE(effects({"pg2", ServiceId::Etcd, false}).find("2 of 3 etcd members remain; quorum requires 2"),
              std::string::npos);
    EXPECT_EQ(seen({"pg2", ServiceId::Etcd, false}).danger, 1);
    cluster_.facts["pg3"].etcdHealth.reset();
    cluster_.facts["pg3"].etcd.reset();
    const OperationForecast last = seen({"pg2", ServiceId::Etcd, false});
    EXPECT_EQ(last.danger, 2);
    EXPECT_TRUE(last.effects.join(' ').contains("read-only")) << last.effects.join(' ').toStdString();
    const OperationForecast silent = seen({"pg3", ServiceId::Etcd, false});
    EXPECT_EQ(silent.danger, 1) << "it does not vote already";
    EXPECT_TRUE(silent.effects.first().startsWith("2 of 3 etcd members remain"))
        << silent.effects.first().toStdString();
}

TEST_F(ServiceOrders, WhatRunsIsNotStartedAgain)
{
    EXPECT_TRUE(seen({"pg2", ServiceId::Etcd, true}).refused);
    cluster_.facts["pg2"].etcdHealth.reset();
    cluster_.facts["pg2"].etcd.reset();
    EXPECT_FALSE(seen({"pg2", ServiceId::Etcd, true}).refused);
    EXPECT_FALSE(seen({"pg2", ServiceId::Etcd, false}).refused) << "what hangs can be stopped";
}

TEST_F(ServiceOrders, OnlyWhatTheHostHasAndOnlyWhereItAnswers)
{
    EXPECT_TRUE(seen({"lb1", ServiceId::Patroni, false}).refused);
    EXPECT_TRUE(seen({"pg9", ServiceId::Patroni, false}).refused);
    cluster_.lose("pg2");
    const OperationForecast lost = seen({"pg2", ServiceId::Patroni, false});
    ASSERT_TRUE(lost.refused);
    EXPECT_TRUE(lost.refused->what.contains("is not responding"));
}

TEST_F(ServiceOrders, TheEndIsSeenInTheCluster)
{
    const ClusterStatus before = cluster_.status();
    const ServiceOrder stop{"pg2", ServiceId::Etcd, false};
    EXPECT_FALSE(handlerOf(stop)->isSettled(before, before));
    cluster_.facts["pg2"].etcdHealth.reset();
    cluster_.facts["pg2"].etcd.reset();
    EXPECT_TRUE(handlerOf(stop)->isSettled(before, cluster_.status()));
    EXPECT_FALSE(handlerOf(ServiceOrder{"pg2", ServiceId::Etcd, true})->isSettled(before, cluster_.status()));
}

TEST_F(ServiceOrders, StoppingTheOnlyLoadBalancerIsDangerous)
{
    const OperationForecast forecast = seen({"lb1", ServiceId::Haproxy, false});
    EXPECT_EQ(forecast.danger, 2);
    EXPECT_TRUE(forecast.effects.join(' ').contains("No other load balancer"));
}

TEST_F(ServiceOrders, AddressBothInstancesOfThePooler)
{
    const ServiceOrder stop{"lb1", ServiceId::PgBouncer, false};
    const ServiceOrder start{"lb1", ServiceId::PgBouncer, true};
    EXPECT_EQ(seen(stop).refused.value_or(Error()).code, "unknown-member");
    cluster_.project.pooler.enabled = true;
    cluster_.project.pooler.mode = PoolMode::Transaction;
    const QStringList units = poolerUnits(cluster_.project);
    cluster_.facts["lb1"].units[units.first()].active = "active";
    const ClusterStatus half = cluster_.status();
    EXPECT_EQ(handlerOf(stop)->call(half).command->argv(), (QStringList{"systemctl", "stop"} + units));
    EXPECT_EQ(seen(stop).danger, 2);
    EXPECT_FALSE(handlerOf(stop)->isSettled(half, half) || handlerOf(start)->isSettled(half, half)
                 || seen(start).refused);
    cluster_.facts["lb1"].units[units.last()].active = "active";
    EXPECT_TRUE(handlerOf(start)->isSettled(half, cluster_.status()));
}

TEST_F(ServiceOrders, NeverStopAnotherClustersHaproxy)
{
    const auto stopWith = [&](const QByteArray &config) {
        cluster_.facts["lb1"].files["/etc/haproxy/haproxy.cfg"].content = Secret(config);
        return handlerOf(ServiceOrder{"lb1", ServiceId::Haproxy, false})
            ->call(cluster_.status())
            .command->display()
            .toStdString();
    };
    EXPECT_EQ(stopWith("listen primary\n bind *:5000\n"), "systemctl stop haproxy.service") << "configured by hand";
    EXPECT_EQ(stopWith("listen web\n bind *:80\n"), "systemctl stop haproxy_demo.service");
    EXPECT_EQ(stopWith("# HAProxy of cluster other.\nlisten primary\n bind *:5000\n"),
              "systemctl stop haproxy_demo.service");
    EXPECT_FALSE(cluster_.status().balancers.at(0).runs);
    EXPECT_FALSE(cluster_.status().balancers.at(0).hasStatistics);
}

} // namespace
} // namespace howdah::test::service_order_test
