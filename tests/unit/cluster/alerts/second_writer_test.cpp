// A frozen Patroni: another member leads, and PostgreSQL beside it goes on taking writes.

#include "core/tools/host_script.h"
#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonArray>

namespace howdah::test::second_writer_test {
namespace {

/// pg2 led until its Patroni froze; nobody lists it any more.
class SecondWriter : public testing::Test {
protected:
    SecondWriter()
    {
        cluster_.setList([](QJsonObject &member) {
            if (member["name"] == "pg2")
                member = {};
        });
        HostFacts &frozen = cluster_.facts["pg2"];
        frozen.patroni.reset();
        frozen.patroniCluster.reset();
        frozen.live->inRecovery = false;
        frozen.listeners = {{"*", 8008, "patroni"}};
    }
    [[nodiscard]] std::optional<Alert> alert() const { return cluster_.alert(AlertKind::SecondWriter); }

    LiveCluster cluster_;
};

} // namespace

TEST_F(SecondWriter, IsAProblemOfTheHighestLevel)
{
    const ClusterStatus status = cluster_.status();
    EXPECT_TRUE(status.members[1].takesWrites);
    EXPECT_FALSE(status.isHealthy());
    EXPECT_TRUE(toJson(status)["members"][1]["takes_writes"].toBool());
    ASSERT_TRUE(alert());
    EXPECT_EQ(alert()->level, AlertLevel::Problem);
    EXPECT_TRUE(alert()->what.contains("pg2 is accepting writes, although pg1 is the leader"))
        << alert()->what.toStdString();
    EXPECT_TRUE(alert()->next.contains("howdahctl stop PROJECT pg2 patroni")) << alert()->next.toStdString();
    EXPECT_FALSE(cluster_.alert(AlertKind::MemberMissing)) << "which would have its service started";
}

TEST_F(SecondWriter, IsStoppedWithItsServerAlsoWithoutAPatroni)
{
    cluster_.facts["pg2"].listeners.clear();
    ASSERT_TRUE(alert());
    const ServiceOrder stop{"pg2", ServiceId::Patroni, false};
    EXPECT_FALSE(forecast(stop, cluster_.project, cluster_.status()).refused);
    EXPECT_TRUE(handlerOf(stop)->call(cluster_.status()).command.value().argv().contains(hostScript("stop_server.sh")));
    EXPECT_FALSE(handlerOf(stop)->isSettled(cluster_.status(), cluster_.status()));
}

TEST_F(SecondWriter, IsNotAMemberThatWasQueriedBeforeOrAfterItsDemotion)
{
    HostFacts &old = cluster_.facts["pg2"];
    old.patroni = QJsonObject{{"state", "running"}, {"role", "replica"}};
    EXPECT_FALSE(alert());
    old.patroni = QJsonObject{{"state", "running"}, {"role", "primary"}};
    old.patroniCluster = QJsonObject{{"members", QJsonArray{QJsonObject{{"name", "pg2"}, {"role", "leader"}}}}};
    EXPECT_FALSE(alert());
}

TEST_F(SecondWriter, IsNotTheOnlyWritableServer)
{
    cluster_.facts["pg1"].patroni->insert("role", "replica");
    EXPECT_FALSE(alert());
}

TEST(PausedSecondWriter, IsNoReplicaAndResumeNeedsTheTypedName)
{
    LiveCluster cluster;
    for (const char *name : {"pg1", "pg2", "pg3"})
        cluster.facts[name].patroniCluster->insert("pause", true);
    EXPECT_TRUE(forecast(Resume{}, cluster.project, cluster.status()).peril.isNone());

    cluster.facts["pg2"].patroni =
        QJsonObject{{"state", "running"}, {"role", "primary"}, {"xlog", QJsonObject{{"location", 4096}}}};
    const QJsonValue member = toJson(cluster.status()).value("members")[1];
    EXPECT_TRUE(member["takes_writes"].toBool());
    EXPECT_EQ(member["role"], "primary");
    EXPECT_TRUE(cluster.alert(AlertKind::SecondWriter));
    EXPECT_EQ(forecast(Resume{}, cluster.project, cluster.status()).peril.losses.size(), 1U);

    cluster.facts["pg2"].patroni.reset();
    cluster.facts["pg2"].live.reset();
    cluster.facts["pg2"].listeners.clear();
    EXPECT_EQ(forecast(Resume{}, cluster.project, cluster.status()).warnings.size(), 0) << "it is stopped";
    cluster.facts["pg2"].listeners.emplace_back().port = cluster.project.postgres.port;
    EXPECT_EQ(forecast(Resume{}, cluster.project, cluster.status()).warnings.size(), 1) << "it is hung";

    cluster.lose("pg2");
    const OperationForecast unchecked = forecast(Resume{}, cluster.project, cluster.status());
    EXPECT_TRUE(unchecked.peril.isNone());
    EXPECT_EQ(unchecked.warnings.size(), 1);
}

TEST_F(SecondWriter, IsNoReplica)
{
    cluster_.facts["pg2"].live->inRecovery = true;
    EXPECT_FALSE(alert());
    EXPECT_TRUE(cluster_.alert(AlertKind::MemberMissing));
}

} // namespace howdah::test::second_writer_test
