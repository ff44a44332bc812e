#include "core/project/availability/member_check_names.h"
#include "core/workflow/losses/acknowledge_workflow.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::acknowledge_test {
namespace {

class Acknowledgment : public testing::Test {
protected:
    void report(const QString &member, const QByteArray &state, qint64 age = 0)
    {
        facts_[member].clock = 1'000'000;
        facts_[member].files[MemberCheckNames{"demo"}.stateFile()].content =
            Secret(R"({"faults": [], "time": )" + QByteArray::number(1000 - age)
                   + R"(, "loss_records": [{"id": "9-3-8", "timeline": 3, "fork": 8, "lost": 1, "member": "pg3", )"
                     R"("transactions": [{"xid": 7}], "state": ")"
                   + state + R"("}]})");
    }
    [[nodiscard]] Plan plan() const { return AcknowledgeWorkflow().plan({cluster_.project, {}, facts_, {}, {}}); }

    FakeCluster cluster_;
    ClusterFacts facts_ = cluster_.factsOf({.leader = "pg2"});
};

TEST_F(Acknowledgment, GoesToTheLeaderAndEndsOnlyWhenEtcdHasIt)
{
    report("pg1", "open");
    report("pg2", "open");
    const Step step = plan().steps.at(0);
    EXPECT_EQ(step.host, "pg2");
    EXPECT_EQ(commandsOf(step).at(0).argv().last(), "/run/member_check_demo/acknowledge-9-3-8");
    const Result<CommandOutput> output = CommandOutput();
    const auto check = step.changes.at(0).until.value().check;
    EXPECT_EQ(check({facts_, output}).kind, WaitState::Kind::Pending);
    EXPECT_EQ(check({ClusterFacts(), output, {}, true}).kind, WaitState::Kind::Failed);
    report("pg2", "acknowledged");
    EXPECT_EQ(check({facts_, output}).kind, WaitState::Kind::Met);
    EXPECT_EQ(plan().blocked.at(0).code, "nothing-to-do");
}

TEST_F(Acknowledgment, NeedsOneMemberCheckThatRuns)
{
    report("pg2", "open", 600);
    EXPECT_EQ(plan().blocked.at(0).code, "cluster-unhealthy");
    report("pg3", "open");
    EXPECT_EQ(plan().steps.at(0).host, "pg3");
}

} // namespace
} // namespace howdah::test::acknowledge_test
