#include "tests/unit/ui/monitor/scenes.h"

#include "tests/support/ui/scene_checks.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/operations/operation_dialog.h"
#include "ui/monitor/restore/restore_dialog.h"
#include "ui/monitor/topology/topology_view.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/summary_head.h"

#include <gtest/gtest.h>

#include <QPushButton>
#include <QScrollBar>

#include <algorithm>

namespace howdah::test {
namespace {

/// The Monitor has the whole width of the window: there is no rail beside it.
constexpr QSize monitorSizes[] = {{1440, 780}, {1200, 780}, {968, 560}};
constexpr QSize dialogSizes[] = {{780, 430}}; ///< they grow to what their texts need

TEST(MonitorScenes, NothingIsClippedInAnyThemeAndSize)
{
    EXPECT_EQ(checkScenes(monitorScenes(), monitorSizes, Around::Menus).join('\n').toStdString(), "");
}

ui::State stateOfBackups(const QString &name)
{
    const std::vector<Scene> scenes = monitorScenes();
    std::shared_ptr<void> keep;
    const std::unique_ptr<QWidget> page(std::ranges::find(scenes, name, &Scene::name)->make(keep));
    return page->findChild<ui::SummaryHead *>()->findChild<ui::StateIcon *>()->state();
}

TEST(MonitorScenes, BackupsAreGreenOnlyWithoutAGap)
{
    EXPECT_EQ(stateOfBackups("backups-healthy"), ui::State::Ok);
    for (const char *name : {"backups-two-weeks", "backups-waiting", "backups-failing", "backups-none"})
        EXPECT_NE(stateOfBackups(name), ui::State::Ok) << name;
}

TEST(MonitorScenes, NoDialogClipsAnything)
{
    EXPECT_EQ(checkScenes(monitorDialogScenes(), dialogSizes, Around::Menus).join('\n').toStdString(), "");
    EXPECT_EQ(checkScenes(maintenanceScenes(), dialogSizes, Around::Menus).join('\n').toStdString(), "");
}

/// Monitor with a run that has ended. `make` scripts the hosts' answers and creates its dialog.
Scene afterRun(const QString &name, const std::function<ui::WorkflowDialog *(ScriptedCluster &)> &make)
{
    return {name, [make](std::shared_ptr<void> &keep) -> QWidget * {
                const auto cluster = std::make_shared<ScriptedCluster>();
                keep = cluster;
                auto *page = new ui::MonitorPage(*cluster->workspace);
                ui::WorkflowDialog *dialog = make(*cluster); // deletes itself when its run starts
                dialog->replan();
                dialog->actionButton()->click();
                EXPECT_TRUE(cluster->workspace->isBusy());
                EXPECT_TRUE(waitUntil([&] { return !cluster->workspace->isBusy(); }));
                return page;
            }};
}

TEST(MonitorScenes, NoRunClipsAnything)
{
    const std::vector<Scene> scenes{
        afterRun("reload-done",
                 [](ScriptedCluster &cluster) {
                     cluster.host("pg2").expect(
                         {.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled"});
                     return new ui::OperationDialog(*cluster.workspace, Reload{"pg2"}, "Reload");
                 }),
        afterRun("rolling-restart-refused",
                 [](ScriptedCluster &cluster) {
                     cluster.host("pg2").expect(
                         {.contains = "8008", .out = "HTTP/1.0 409 Conflict\r\n\r\nrestart already in progress"});
                     return new ui::OperationDialog(*cluster.workspace, RollingRestart{RollingRestart::Of::All},
                                                    "Restart");
                 }),
        afterRun("restore-failed", [](ScriptedCluster &cluster) {
            cluster.host("pg1").expect({.contains = "pg_switch_wal",
                                        .err = "ERROR: could not write to file \"pg_wal/xlogtemp.4711\": No space "
                                               "left on device\n",
                                        .status = 1});
            return new ui::RestoreDialog(*cluster.workspace);
        })};
    constexpr QSize laptop[] = {{1366, 620}, {1024, 500}};
    EXPECT_EQ(checkScenes(scenes, laptop, Around::Menus).join('\n').toStdString(), "");
}

TEST(MonitorScenes, TheTopologyWithAPoolerFitsOnALaptop)
{
    const std::unique_ptr<ui::Workspace> workspace = workspaceFor(pooledProject());
    LiveSample sample(pooledProject());
    runsEndpoints(sample);
    ui::MonitorPage page(*workspace);
    page.resize(1366, 620);
    page.show();
    sample.showIn(*workspace);
    settle();
    const auto *graph = page.findChild<ui::TopologyView *>();
    EXPECT_EQ(graph->horizontalScrollBar()->maximum(), 0);
    EXPECT_EQ(graph->verticalScrollBar()->maximum(), 0);
}

} // namespace
} // namespace howdah::test
