// A frozen Patroni: another member leads, and PostgreSQL beside it goes on taking writes.

#include "core/cluster/operation/operation.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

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

TEST_F(SecondWriter, WithoutAPatroniItIsStarted)
{
    cluster_.facts["pg2"].listeners.clear();
    ASSERT_TRUE(alert());
    EXPECT_TRUE(alert()->next.contains("howdahctl start PROJECT pg2 patroni")) << alert()->next.toStdString();
    const ServiceOrder start{"pg2", ServiceId::Patroni, true};
    EXPECT_FALSE(forecast(start, cluster_.project, cluster_.status()).refused);
}

TEST_F(SecondWriter, IsNobodyWhomAPatroniWatchesOver)
{
    cluster_.facts["pg2"].patroni = QJsonObject{{"state", "running"}, {"role", "primary"}};
    EXPECT_FALSE(alert()) << "it was asked before the switchover";
}

TEST_F(SecondWriter, IsNobodyWhileNobodyElseLeads)
{
    cluster_.facts["pg1"].patroni->insert("role", "replica");
    EXPECT_FALSE(alert());
}

TEST_F(SecondWriter, IsNoReplica)
{
    cluster_.facts["pg2"].live->inRecovery = true;
    EXPECT_FALSE(alert());
    EXPECT_TRUE(cluster_.alert(AlertKind::MemberMissing));
}

} // namespace howdah::test::second_writer_test
