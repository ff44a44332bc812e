#include "core/workflow/host/host_check.h"
#include "core/workflow/host/reboot_workflow.h"
#include "core/workflow/host/take_out_workflow.h"
#include "tests/unit/plan/plan_fixture.h"
#include "tests/unit/plan/plan_golden.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gtest/gtest.h>

#include <QRegularExpression>

namespace howdah::test::host_workflows_test {
namespace {

class HostWorkflows : public testing::Test, protected FakeCluster {
protected:
    [[nodiscard]] Plan planOf(Workflow &workflow, const ClusterState &state = {})
    {
        Snapshot snapshot{project, {}, factsOf(state), {}, QDateTime::currentDateTimeUtc()};
        for (HostFacts &host : snapshot.facts) {
            host.os = bareHost({}).os;
            host.packageManager = "apt";
        }
        EXPECT_TRUE(workflow.decide(snapshot, session(), {}));
        return planWorkflow(workflow, snapshot).plan;
    }

    [[nodiscard]] HostVerdict::Answer answerFor(const QString &host, const ClusterState &state) const
    {
        return mayGoDown({project, {}, factsOf(state), {}, QDateTime::currentDateTimeUtc()}, host).value().answer;
    }
};

TEST_F(HostWorkflows, TakingOutTheLeaderMatchesTheGoldenPlan)
{
    TakeOutWorkflow workflow("pg1");
    expectGolden("operation/take-out.txt",
                 goldenTextOf(planOf(workflow)).replace(QRegularExpression(R"(\d+ bytes)"), "N bytes"));
}

TEST_F(HostWorkflows, ASecondHostIsRefusedIfTheQuorumNeedsIt)
{
    TakeOutWorkflow workflow("pg2");
    const Plan plan = planOf(workflow, {.healthyEtcd = {"pg1", "pg2"}, .dead = {"pg3"}});
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().code, "cluster-unsafe");
}

TEST_F(HostWorkflows, ARebootTakesOneHostAtATimeAndTheLeaderLast)
{
    RebootWorkflow workflow({});
    const Plan plan = planOf(workflow, {.leader = "pg2"});
    EXPECT_TRUE(waitsFor(plan, "pg3/reboot", "pg1/reboot") != waitsFor(plan, "pg1/reboot", "pg3/reboot"));
    for (const char *replica : {"pg1/reboot", "pg3/reboot"})
        EXPECT_TRUE(waitsFor(plan, "pg2/switchover", replica));
    EXPECT_TRUE(waitsFor(plan, "pg2/reboot", "pg2/switchover"));
}

TEST_F(HostWorkflows, TheCheckAnswersForEachHost)
{
    using enum HostVerdict::Answer;
    EXPECT_EQ(answerFor("pg2", {}), Yes);
    EXPECT_EQ(answerFor("pg1", {}), AfterTakeOut);
    EXPECT_EQ(answerFor("pg2", {.healthyEtcd = {"pg1", "pg2"}}), No);
}

} // namespace
} // namespace howdah::test::host_workflows_test
