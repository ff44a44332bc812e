#include "ui/window/recent_keeper.h"

#include "core/workflow/deploy/deploy_workflow.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"

#include <gtest/gtest.h>

#include <QTemporaryDir>

namespace howdah::test {
namespace {

TEST(RecentKeeper, ATroubleThatIsOverLeavesTheListAtOnce)
{
    const QTemporaryDir folder;
    const Project project = sampleProject();
    ui::Workspace workspace(noAccess());
    furnish(workspace, project);
    ASSERT_TRUE(workspace.document.save(folder.filePath("prod.howdah")));
    ui::RecentProjects recent(folder.filePath("recent.ini"));
    ui::RecentProject entry;
    entry.path = workspace.document.path();
    recent.add(entry);
    const ui::RecentKeeper keeper(workspace, recent);

    LiveSample troubled(project);
    troubled.lose("pg3", "no route to host");
    workspace.monitor.replay(project, troubled.samples());
    EXPECT_NE(recent.find(entry.path)->state, ui::State::Ok);
    workspace.monitor.replay(project, LiveSample(project).samples());
    EXPECT_EQ(recent.find(entry.path)->state, ui::State::Ok) << recent.find(entry.path)->stateText.toStdString();
}

TEST(RecentKeeper, AnInterruptedDeploymentIsListedUntilItHasFinished)
{
    const QTemporaryDir folder;
    LiveSample sample(sampleProject());
    ui::Workspace workspace(noAccess());
    furnish(workspace, sample.project);
    ASSERT_TRUE(workspace.document.save(folder.filePath("prod.howdah")));
    ui::RecentProjects recent(folder.filePath("recent.ini"));
    recent.add(ui::describeProject(sample.project, workspace.document.path()));
    const ui::RecentKeeper keeper(workspace, recent);
    for (const bool isFinished : {false, true}) {
        sample.host("pg1").operations.deployment = DeploymentFact{isFinished, "ada@laptop", {}};
        workspace.monitor.replay(sample.project, sample.samples());
        EXPECT_EQ(recent.all().front().unfinished, isFinished ? "" : "deploy");
        EXPECT_EQ(recent.all().front().state, isFinished ? ui::State::Ok : ui::State::Warning);
        EXPECT_EQ(workspace.hasUnfinishedDeployment(), !isFinished);
        EXPECT_FALSE(recent.all().front().seen.value_or(ui::SeenCluster()).diskMount.isEmpty());
    }

    const auto compared = std::make_shared<ui::ComparedPlan>();
    compared->project = sample.project;
    compared->facts = workspace.monitor.facts();
    compared->workflow = std::make_shared<DeployWorkflow>(nullptr);
    ui::RunEnd end;
    end.run = RunReport{RunOutcome::Cancelled, 0, 0, 0, 1, {}};
    workspace.deployment.replay(compared, {{1, RunStarted{1, 1}}}, end);
    EXPECT_EQ(recent.all().front().unfinished, "deploy");
    end.run = RunReport{};
    end.status = workspace.monitor.status();
    workspace.deployment.replay(compared, {{1, RunStarted{1, 1}}}, end);
    EXPECT_EQ(recent.all().front().unfinished, "");
    EXPECT_FALSE(workspace.hasUnfinishedDeployment());
}

} // namespace
} // namespace howdah::test
