#include "tests/support/ui/samples.h"
#include "ui/document/recent_projects.h"
#include "ui/monitor/monitor_page.h"
#include "ui/window/main_window.h"
#include "ui/window/mode_bar.h"

#include <gmock/gmock.h>

#include <QLabel>
#include <QTemporaryDir>

namespace howdah::test::header_test {
namespace {

using testing::HasSubstr;

TEST(Header, KeepsInSetUpWhatMonitorFoundWrong)
{
    const QTemporaryDir folder;
    ui::RecentProjects recent(folder.filePath("settings.ini"));
    ui::MainWindow window(noAccess(), recent);
    window.begin(sampleProject());
    window.workspace().setServed(true);
    const auto afterSeeing = [&](ui::State state, const QString &verdict) {
        window.showMonitor();
        Q_EMIT window.findChild<ui::MonitorPage *>()->stateChanged(state, verdict);
        window.goTo(ui::Step::Hosts);
        QString words;
        for (const QLabel *label : window.findChild<ui::ModeBar *>()->findChildren<QLabel *>())
            words += label->text() + '\n';
        return words.toStdString();
    };
    EXPECT_THAT(afterSeeing(ui::State::Problem, "needs attention"), HasSubstr("last seen: needs attention"));
    EXPECT_THAT(afterSeeing(ui::State::Ok, "healthy"), HasSubstr("deployed earlier"));
}

} // namespace
} // namespace howdah::test::header_test
