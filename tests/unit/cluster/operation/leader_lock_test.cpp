// The member list and the leader lock are believed, whatever the project says and whichever host answers.

#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::leader_lock_test {
namespace {

using testing::HasSubstr;

class LeaderLock : public testing::Test, protected LiveCluster {
protected:
    void dropFromProject(const QString &name)
    {
        std::erase_if(project.hosts, [&](const Host &host) { return host.name == name; });
        facts.remove(name);
    }
    void pause()
    {
        for (HostFacts &host : facts) {
            if (host.patroniCluster)
                host.patroniCluster->insert("pause", true);
        }
    }
    /// "" = it is allowed.
    [[nodiscard]] std::string refusalOf(const Operation &operation) const
    {
        return forecast(operation, project, status()).refused.value_or(Error()).what.toStdString();
    }
};

TEST_F(LeaderLock, ALeaderThatIsNotInTheProjectIsNoOutage)
{
    dropFromProject("pg1");
    EXPECT_EQ(status().leader, "pg1");
    EXPECT_FALSE(alert(AlertKind::NoLeader));
    EXPECT_EQ(alert(AlertKind::NotInProject).value_or(Alert()).host, "pg1");
    EXPECT_FALSE(status().isHealthy()) << "nothing can be checked on it";
    EXPECT_THAT(refusalOf(Failover{"pg2"}), HasSubstr("pg1 holds the leader lock"));
    EXPECT_THAT(refusalOf(Switchover{"pg2"}), HasSubstr("pg1 holds the leader lock"));
    EXPECT_EQ(handlerOf(Pause{})->call(status()).member, "pg2");
    EXPECT_EQ(handlerOf(RollingRestart{RollingRestart::Of::All})->turns(status()).size(), 2U);
}

TEST_F(LeaderLock, ALeaderThatTheLoadBalancerLacksIsAProblem)
{
    dropFromProject("pg1");
    std::erase_if(*facts["lb1"].proxies, [](const ProxyFact &row) { return row.server == "pg1"; });
    EXPECT_EQ(alert(AlertKind::NotInProject).value_or(Alert()).level, AlertLevel::Problem);
}

TEST_F(LeaderLock, AReplicaThatIsNotInTheProjectIsListedAndFlagged)
{
    dropFromProject("pg2");
    const QJsonArray members = toJson(status())["members"].toArray();
    ASSERT_EQ(members.size(), 3);
    EXPECT_EQ(members[2]["name"], "pg2");
    EXPECT_EQ(members[2]["in_project"], false);
    EXPECT_EQ(alert(AlertKind::NotInProject).value_or(Alert()).host, "pg2");
    EXPECT_TRUE(isHealthy(status(), alerts()));
    for (const Operation &operation :
         std::vector<Operation>{Switchover{"pg2"}, Restart{"pg2"}, Reload{"pg2"}, Reinitialize{"pg2"}})
        EXPECT_THAT(refusalOf(operation), HasSubstr("not in the project"));
    EXPECT_EQ(decided(Switchover{}, status()), Operation(Switchover{"pg3"}));
}

TEST_F(LeaderLock, AFailoverToAMemberThatIsNotInTheProjectGoesThroughAnother)
{
    dropFromProject("pg2");
    lose("pg1");
    setList([](QJsonObject &member) { member = member["name"] == "pg1" ? QJsonObject() : member; });
    EXPECT_EQ(refusalOf(Failover{"pg2"}), "");
    EXPECT_EQ(handlerOf(Failover{"pg2"})->call(status()).member, "pg3");
}

TEST_F(LeaderLock, ALeaderThatDoesNotAnswerIsNotCalledHealthy)
{
    lose("pg1");
    EXPECT_THAT(refusalOf(Switchover{}), HasSubstr("is not responding"));
    EXPECT_THAT(refusalOf(Failover{"pg2"}), HasSubstr("waiting up to 30 s for the lock to expire"));
    pause();
    EXPECT_THAT(refusalOf(Switchover{"pg2"}), HasSubstr("is not responding"));
    EXPECT_THAT(refusalOf(Failover{"pg2"}), HasSubstr("automatic failover is paused"));
    EXPECT_EQ(handlerOf(Resume{})->call(status()).member, "pg2");
}

TEST_F(LeaderLock, NorIsOneWhoseHostAnswersWithoutPatroni)
{
    facts["pg1"].patroni.reset();
    facts["pg1"].patroniCluster.reset();
    EXPECT_FALSE(status().isHealthy());
    EXPECT_THAT(refusalOf(Switchover{}), HasSubstr("is not responding"));
    EXPECT_THAT(refusalOf(Failover{"pg2"}), HasSubstr("is not responding"));
}

TEST_F(LeaderLock, APausedClusterWhoseMembersAreAllStoppedCanBeResumed)
{
    pause();
    setList([](QJsonObject &member) { member.insert("role", "replica"); });
    for (const char *name : {"pg1", "pg2", "pg3"})
        facts[name].patroni = QJsonObject{{"state", "stopped"}, {"role", "replica"}};
    EXPECT_EQ(handlerOf(Resume{})->call(status()).member, "pg1");
}

} // namespace
} // namespace howdah::test::leader_lock_test
