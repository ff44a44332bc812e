#include "core/cluster/alerts/what_if.h"

#include <gtest/gtest.h>

namespace howdah::test::what_if_test {
namespace {

class WhatIf : public testing::Test {
protected:
    WhatIf()
    {
        project_.cluster = "demo";
        for (const char *name : {"pg1", "pg2", "pg3"}) {
            Host host;
            host.name = name;
            host.roles = {Role::Postgres, Role::Etcd};
            project_.hosts.push_back(host);
        }
        Host balancer;
        balancer.name = "lb1";
        balancer.roles = {Role::Haproxy};
        project_.hosts.push_back(balancer);
        status_.leader = "pg1";
        status_.patroni.synchronousMode = SynchronousMode::Off;
        for (const char *name : {"pg1", "pg2", "pg3"})
            status_.etcd.voters.push_back(voter(name));
        status_.members = {{"pg1", "pg1", MemberRole::Leader, "running", 1, std::nullopt, false},
                           {"pg2", "pg2", MemberRole::Replica, "streaming", 1, 8192, false},
                           {"pg3", "pg3", MemberRole::Replica, "streaming", 1, 0, false}};
    }

    static EtcdVoterStatus voter(const char *host)
    {
        EtcdVoterStatus voter;
        voter.host = host;
        voter.reached = voter.answers = voter.healthy = true;
        return voter;
    }
    static BalancerStatus balancer(const char *host, bool runs)
    {
        BalancerStatus balancer;
        balancer.host = host;
        balancer.reached = true;
        balancer.runs = runs;
        return balancer;
    }
    [[nodiscard]] HostLoss dies(const char *host) const { return ifHostDies(project_, status_, host); }

    Project project_ = newProject();
    ClusterStatus status_;
};

TEST_F(WhatIf, OneThatIsAheadTakesOverAndIsNoCandidate)
{
    status_.members[2].ahead = 16'000'000;
    const HostLoss loss = dies("pg1");
    EXPECT_FALSE(loss.serviceGoesOn);
    EXPECT_TRUE(loss.sentence.contains("pg3 is promoted because it has the highest WAL position"))
        << loss.sentence.toStdString();
    ASSERT_EQ(loss.candidates.size(), 2U);
    EXPECT_EQ(loss.candidates.front().member, "pg2");
    EXPECT_FALSE(loss.candidates.back().can());
}

TEST_F(WhatIf, TheReplicaThatLacksLeastTakesOver)
{
    const HostLoss loss = dies("pg1");
    EXPECT_TRUE(loss.serviceGoesOn);
    ASSERT_EQ(loss.candidates.size(), 2U);
    EXPECT_EQ(loss.candidates.front().member, "pg3");
    EXPECT_TRUE(loss.sentence.startsWith("If pg1 fails now: the most advanced replica is promoted in about 25 to 40 s"))
        << loss.sentence.toStdString();
}

TEST_F(WhatIf, ALaggingReplicaIsNoCandidate)
{
    status_.members[1].lag = 5LL << 20;
    status_.members[2].lag = 9LL << 20;
    const HostLoss loss = dies("pg1");
    EXPECT_FALSE(loss.serviceGoesOn);
    EXPECT_TRUE(loss.candidates.front().reason.contains("maximum_lag_on_failover"));
}

TEST_F(WhatIf, AReplicaThatHasCaughtUpSincePatronisListIsACandidate)
{
    status_.members[1].lag = status_.members[2].lag = 15LL << 20;
    status_.members[1].receiveBehind = 15LL << 20;
    status_.members[2].receiveBehind = 0;
    const HostLoss loss = dies("pg1");
    EXPECT_TRUE(loss.serviceGoesOn);
    EXPECT_EQ(loss.candidates.front().member, "pg3");
    EXPECT_EQ(loss.candidates.front().lossBytes, 0);
    EXPECT_FALSE(loss.candidates.back().can());
}

TEST_F(WhatIf, SynchronousModeTakesNobodyElse)
{
    status_.patroni.synchronousMode = SynchronousMode::On;
    status_.members[1].role = MemberRole::SyncStandby;
    const HostLoss loss = dies("pg1");
    EXPECT_EQ(loss.candidates.front().member, "pg2");
    EXPECT_EQ(loss.candidates.front().lossBytes, 0);
    EXPECT_FALSE(loss.candidates.back().can());
}

TEST_F(WhatIf, AStandbySiteIgnoresSynchronousMode)
{
    status_.patroni.synchronousMode = SynchronousMode::Strict;
    status_.members[0].role = MemberRole::StandbyLeader;
    status_.members.pop_back();
    EXPECT_TRUE(dies("pg1").serviceGoesOn);
    EXPECT_FALSE(stopsWrites(status_, "pg2"));

    status_.members[0].role = MemberRole::Missing;
    status_.site.emplace().role = SiteRole::Standby;
    EXPECT_TRUE(candidateVerdicts(status_, "pg1").front().can());
    status_.site->role = SiteRole::Primary;
    EXPECT_FALSE(candidateVerdicts(status_, "pg1").front().can());
}

TEST_F(WhatIf, TheMostAdvancedQuorumStandbyIsPromoted)
{
    status_.patroni.synchronousMode = SynchronousMode::On;
    status_.patroni.quorumCommit = QuorumCommit::On;
    status_.members[1].role = status_.members[2].role = MemberRole::QuorumStandby;
    const HostLoss loss = dies("pg1");
    EXPECT_EQ(loss.candidates.front().member, "pg3");
    EXPECT_TRUE(loss.candidates.back().can());
    EXPECT_TRUE(loss.candidates.back().reason.contains("if it is the most advanced"));
}

TEST_F(WhatIf, APausedClusterHasNobody)
{
    status_.paused = true;
    EXPECT_FALSE(dies("pg1").serviceGoesOn);
}

TEST_F(WhatIf, TheSecondVoteIsOneTooMany)
{
    status_.etcd.voters[2].healthy = false;
    const HostLoss loss = dies("pg2");
    EXPECT_FALSE(loss.serviceGoesOn);
    EXPECT_EQ(loss.votersLeft, 1);
    EXPECT_EQ(loss.votersNeeded, 2);
    EXPECT_TRUE(dies("pg3").serviceGoesOn) << "a vote that is lost already is not lost again";
}

TEST_F(WhatIf, InFailsafeModeTheLossOfAMemberEndsTheLeaderAndThatOfAVoterDoesNot)
{
    status_.failsafeMode = true;
    status_.etcd.voters[2].healthy = false;
    EXPECT_FALSE(dies("pg2").serviceGoesOn) << "it cannot confirm the leader any more";
    project_.hosts[1].roles = {Role::Etcd};
    const HostLoss loss = dies("pg2");
    EXPECT_TRUE(loss.serviceGoesOn);
    EXPECT_TRUE(loss.sentence.contains("failover is not possible")) << loss.sentence.toStdString();
}

// One that reads through the quorum proves it, whoever else can be reached from here.
TEST_F(WhatIf, VotersThatThisComputerDoesNotReachMayVote)
{
    status_.etcd.voters[1] = status_.etcd.voters[2] = {};
    status_.etcd.voters[1].host = "pg2";
    status_.etcd.voters[2].host = "pg3";
    EXPECT_EQ(status_.etcd.spare(), 0);
    status_.etcd.voters[0].healthy = false;
    EXPECT_LT(status_.etcd.spare(), 0);
}

TEST_F(WhatIf, AMemberThatStayedOnAnOldTimelineIsNoCandidate)
{
    status_.members[0].timeline = status_.members[2].timeline = 2;
    status_.members[1].state = "running";
    status_.members[1].lag = 0;
    const HostLoss loss = dies("pg1");
    EXPECT_EQ(loss.candidates.front().member, "pg3");
    EXPECT_FALSE(loss.candidates.back().can());
    EXPECT_FALSE(loss.candidates.back().lossBytes) << "how far it is ahead on its own way tells nothing";
    status_.members[1].state = "streaming";
    EXPECT_TRUE(dies("pg1").candidates.back().can()) << "it follows; Patroni names the timeline a little later";
}

TEST_F(WhatIf, AnOnlyLoadBalancerCutsTheClientsOff)
{
    EXPECT_FALSE(dies("lb1").serviceGoesOn);
    Host second;
    second.name = "lb2";
    second.roles = {Role::Haproxy};
    project_.hosts.push_back(second);
    EXPECT_TRUE(dies("lb1").serviceGoesOn);
    status_.balancers = {balancer("lb1", true), balancer("lb2", false)};
    EXPECT_FALSE(dies("lb1").serviceGoesOn) << "the other one does not run";
    status_.balancers.back() = balancer("lb2", true);
    for (const char *keepalived : {"active", "failed"}) {
        status_.balancers.back().virtualIp = VirtualIpStatus{.unitState = keepalived};
        EXPECT_EQ(dies("lb1").serviceGoesOn, qstrcmp(keepalived, "active") == 0) << keepalived;
    }
}

TEST_F(WhatIf, ALeaderMayTakeTheOnlyLoadBalancerWithIt)
{
    project_.hosts.pop_back();
    project_.hosts.front().roles.insert(Role::Haproxy);
    const HostLoss loss = dies("pg1");
    EXPECT_FALSE(loss.serviceGoesOn);
    EXPECT_TRUE(loss.sentence.contains("Clients cannot connect")) << loss.sentence.toStdString();
}

TEST_F(WhatIf, AReplicaIsMissedByItsReadersAlone)
{
    EXPECT_TRUE(dies("pg2").serviceGoesOn);
    status_.patroni.synchronousMode = SynchronousMode::Strict;
    status_.members.pop_back();
    EXPECT_FALSE(dies("pg2").serviceGoesOn);
}

} // namespace
} // namespace howdah::test::what_if_test
