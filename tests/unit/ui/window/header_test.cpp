#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/document/files/recent_projects.h"
#include "ui/start/connect_dialog.h"
#include "ui/start/start_page.h"
#include "ui/widgets/text.h"
#include "ui/window/main_window.h"
#include "ui/window/project_bar.h"
#include "ui/wizard/step_rail.h"

#include <gmock/gmock.h>

#include <QTemporaryDir>

namespace howdah::test::header_test {
namespace {

using testing::HasSubstr;

TEST(Header, AndTheRailKeepInSetUpWhatMonitorFoundWrong)
{
    const QTemporaryDir folder;
    ui::RecentProjects recent(folder.filePath("settings.ini"));
    ui::MainWindow window(noAccess(), recent);
    window.begin(sampleProject());
    window.workspace().setServed(true);
    const auto expectAfterSeeing = [&](const LiveSample &sample, const char *words, bool isFault) {
        window.showMonitor();
        sample.showIn(window.workspace());
        window.goTo(ui::Step::Hosts);
        QString header;
        for (const auto *label : window.findChild<ui::ProjectBar *>()->findChildren<ui::ElidedLabel *>())
            header += label->text() + '\n';
        EXPECT_EQ(header.contains(words), isFault) << header.toStdString();
        const QModelIndex deploy =
            window.findChild<ui::StepRail *>()->model()->index(static_cast<int>(ui::Step::Deploy), 0);
        EXPECT_THAT(deploy.data(Qt::ToolTipRole).toString().toStdString(), HasSubstr(words));
    };
    LiveSample leaderless(sampleProject());
    leaderless.noLeader();
    expectAfterSeeing(leaderless, "last seen: no leader", true);
    expectAfterSeeing(LiveSample(sampleProject()), "deployed earlier", false);
}

TEST(Header, CallsAClusterThatConnectFoundDeployedBeforeMonitorHasSeenIt)
{
    const QTemporaryDir folder;
    ui::RecentProjects recent(folder.filePath("settings.ini"));
    ui::MainWindow window(noAccess(), recent);
    Project found = sampleProject();
    found.id = newProject().id;
    Q_EMIT window.findChild<ui::StartPage *>()->connectRequested();
    auto *dialog = window.findChild<ui::ConnectDialog *>();
    ASSERT_NE(dialog, nullptr);
    Q_EMIT dialog->connected(found);
    window.goTo(ui::Step::Hosts);
    const QModelIndex deploy =
        window.findChild<ui::StepRail *>()->model()->index(static_cast<int>(ui::Step::Deploy), 0);
    EXPECT_THAT(deploy.data(Qt::ToolTipRole).toString().toStdString(), HasSubstr("deployed earlier"));
}

} // namespace
} // namespace howdah::test::header_test
