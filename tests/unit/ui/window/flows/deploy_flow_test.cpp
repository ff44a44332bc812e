#include "ui/window/flows/deploy_flow.h"

#include "tests/support/ui/samples.h"

#include <gtest/gtest.h>

#include <QSignalSpy>

namespace howdah::test {
namespace {

using ui::ComparedPlan;
using ui::DeployFlow;

std::shared_ptr<ComparedPlan> compared()
{
    auto plan = std::make_shared<ComparedPlan>();
    plan->project = sampleProject();
    return plan;
}

TEST(DeployFlow, AnIncompleteComparisonNeverRuns)
{
    const auto workspace = workspaceFor(sampleProject());
    DeployFlow flow(*workspace);
    const auto lost = compared();
    lost->failures.insert("pg1", Error{ErrorKind::Connect, "No answer from pg1", {}, {}});
    flow.deploy(lost, {});
    EXPECT_FALSE(workspace->deployment.isRunning());
    const auto unread = compared();
    unread->error = Error{ErrorKind::Io, "cannot read the CA", {}, {}};
    flow.deploy(unread, {});
    EXPECT_FALSE(workspace->deployment.isRunning());
}

TEST(DeployFlow, ABlockedPlanNeverRuns)
{
    const auto workspace = workspaceFor(sampleProject());
    DeployFlow flow(*workspace);
    const auto blocked = compared();
    blocked->plan.blocked.push_back(Error{ErrorKind::Blocked, "/dev/vdb carries ext4", {}, {}});
    flow.deploy(blocked, {});
    EXPECT_FALSE(workspace->deployment.isRunning());
}

TEST(DeployFlow, ResumingComparesFirstAndShowsWhatIsInTheWay)
{
    const auto workspace = workspaceFor(sampleProject());
    DeployFlow flow(*workspace);
    QSignalSpy needed(&flow, &DeployFlow::reviewNeeded);
    QSignalSpy started(&flow, &DeployFlow::started);
    flow.resume();
    ASSERT_TRUE(waitUntil([&] { return needed.count() == 1; })) << "no host answers here";
    EXPECT_EQ(started.count(), 0);
    EXPECT_FALSE(workspace->comparison.latest()->isComplete());
}

TEST(DeployFlow, OnlyTheDesignThatWasReviewedGoesOn)
{
    const auto workspace = workspaceFor(sampleProject());
    DeployFlow flow(*workspace);
    QSignalSpy needed(&flow, &DeployFlow::reviewNeeded);
    QSignalSpy started(&flow, &DeployFlow::started);
    workspace->deployment.replay(compared(), {}, ui::DeploymentEnd{});
    const auto changed = compared();
    changed->project.postgres.port = 5433;
    flow.resume();
    workspace->comparison.show(changed);
    ASSERT_TRUE(waitUntil([&] { return needed.count() == 1; }));
    EXPECT_EQ(started.count(), 0);
    ASSERT_TRUE(waitUntil([&] { return !workspace->comparison.isRunning(); }));
    flow.resume();
    workspace->comparison.show(compared());
    ASSERT_TRUE(waitUntil([&] { return started.count() == 1; }));
    EXPECT_EQ(needed.count(), 1);
}

TEST(DeployFlow, ReadOnlyHoldsThoughItCameWhileTheHostsWereCompared)
{
    const auto workspace = workspaceFor(sampleProject());
    DeployFlow flow(*workspace);
    QSignalSpy refused(&flow, &DeployFlow::refused);
    QSignalSpy started(&flow, &DeployFlow::started);
    workspace->deployment.replay(compared(), {}, ui::DeploymentEnd{});
    flow.resume();
    flow.setReadOnly(true);
    workspace->comparison.show(compared());
    ASSERT_TRUE(waitUntil([&] { return refused.count() == 1; }));
    EXPECT_EQ(started.count(), 0);
}

TEST(DeployFlow, AnotherProjectKnowsNothingOfTheLastOnesRun)
{
    const auto workspace = workspaceFor(sampleProject());
    workspace->deployment.replay(compared(), {}, ui::DeploymentEnd{});
    workspace->reset(sampleProject(), {}, false);
    EXPECT_EQ(workspace->deployment.compared(), nullptr);
    EXPECT_FALSE(workspace->deployment.end());
}

} // namespace
} // namespace howdah::test
