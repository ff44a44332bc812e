#include "core/workflow/operation/switchover_commands.h"

#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::operation_change_test {
namespace {

const CommandOutput accepted{0, "HTTP/1.0 200 OK\r\n\r\n", {}};
const CommandOutput noCandidate{0, "HTTP/1.0 412 Precondition Failed\r\n\r\nno good candidates", {}};
const CommandOutput unknown{0, "HTTP/1.0 503 Service Unavailable\r\n\r\nSwitchover status unknown", {}};

class SwitchoverIfLeader : public testing::Test, protected FakeCluster {
protected:
    Outcome switchOver()
    {
        Plan plan;
        appendStep(plan, "pg1", "update", "Update").changes = {change_};
        FixedWorkflow workflow(*this, plan);
        return run(workflow);
    }

    void expectRequest(const CommandOutput &answer, std::vector<ClusterState> states)
    {
        host("pg1").expect({.contains = "CHECKPOINT"});
        host("pg1").expect({.contains = "has flushed it"});
        host("pg1").expect(
            {.contains = R"(POST /switchover {"leader":"pg1"})", .answer = thenShow(std::move(states), answer)});
    }

    Change change_ = switchoverIfLeader(project, "pg1", Secret(QByteArray(storedSecret))).withoutPause();
};

TEST_F(SwitchoverIfLeader, IsSkippedOnAReplica)
{
    show({{.leader = "pg2"}});
    EXPECT_EQ(errorOf(switchOver()), "");
    EXPECT_TRUE(host("pg1").ran().empty());
}

TEST_F(SwitchoverIfLeader, WaitsForAnElectionFirst)
{
    show({{.leader = {}}, {.leader = {}}, {.leader = {}}, {}});
    expectRequest(accepted, {{.leader = {}}, {.leader = "pg3"}});
    EXPECT_EQ(errorOf(switchOver()), "");
}

TEST_F(SwitchoverIfLeader, DoesNotWaitForTheOldLeaderToRejoin)
{
    expectRequest(accepted, {{.leader = "pg3", .states = {{"pg1", "stopped"}}}});
    EXPECT_EQ(errorOf(switchOver()), "");
}

TEST_F(SwitchoverIfLeader, IsRepeatedWhilePatroniRefuses)
{
    expectRequest(noCandidate, {{}});
    expectRequest(accepted, {{.leader = "pg2"}});
    EXPECT_EQ(errorOf(switchOver()), "");
}

TEST_F(SwitchoverIfLeader, IsNotRepeatedWhileTheLeaderShutsDown)
{
    std::vector<ClusterState> states(10, {.states = {{"pg1", "stopping"}}});
    states.push_back({.leader = "pg2"});
    expectRequest(unknown, states);
    EXPECT_EQ(errorOf(switchOver()), "");
}

TEST_F(SwitchoverIfLeader, DoesNotCancelABackup)
{
    host("pg1").expect({.contains = "CHECKPOINT", .err = "a backup is still running\n", .status = 1});
    EXPECT_THAT(errorOf(switchOver()), testing::HasSubstr("a backup is still running"));
}

TEST_F(SwitchoverIfLeader, QuotesPatroniWhenTheTimeIsOver)
{
    const WaitState state = change_.until.value().check({factsOf({}), noCandidate, {}, true});
    EXPECT_EQ(state.kind, WaitState::Kind::Failed);
    EXPECT_EQ(state.error.evidence, "no good candidates");
}

} // namespace
} // namespace howdah::test::operation_change_test
