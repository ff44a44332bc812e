#include "ui/monitor/drill/drill_dialog.h"

#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "ui/monitor/monitor_actions.h"

#include <QLineEdit>
#include <QRadioButton>

namespace howdah::test {
namespace {

TEST_F(Monitor, ADrillIsNotOfferedInReadOnlyMode)
{
    show();
    EXPECT_TRUE(page_.actions().drill->isEnabled());
    page_.setReadOnly(true);
    EXPECT_FALSE(page_.actions().drill->isEnabled());
}

TEST_F(Monitor, ADrillRequiresTheNameForItsTypeAndAHealthyCluster)
{
    show();
    ui::DrillDialog dialog(*workspace_);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    const QPushButton *start = button(&dialog, "Start drill");
    auto *field = dialog.findChild<QLineEdit *>("confirm");
    ASSERT_NE(start, nullptr);
    EXPECT_FALSE(start->isEnabled());
    QTest::keyClicks(field, "prod");
    EXPECT_TRUE(start->isEnabled());
    dialog.findChildren<QRadioButton *>().last()->click();
    EXPECT_FALSE(start->isEnabled());
    QTest::keyClicks(field, "prod");
    EXPECT_TRUE(start->isEnabled());
    sample_.member("pg3").insert("state", "start failed");
    workspace_->monitor.replay(sample_.project, sample_.samples());
    EXPECT_FALSE(start->isEnabled());
}

TEST_F(Monitor, ADrillShowsARefusalUnderTheLock)
{
    ScriptedCluster cluster;
    ui::DrillDialog dialog(*cluster.workspace);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    cluster.sample.pause();
    QTest::keyClicks(dialog.findChild<QLineEdit *>("confirm"), "prod");
    button(&dialog, "Start drill")->click();
    const ui::Run &run = *cluster.workspace->operations.runs().at(0);
    ASSERT_TRUE(waitUntil([&] { return run.end().has_value(); }));
    EXPECT_EQ(run.end().value().error.value().kind, ErrorKind::Blocked);
}

} // namespace
} // namespace howdah::test
