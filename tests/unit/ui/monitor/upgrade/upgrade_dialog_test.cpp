#include "ui/monitor/upgrade/upgrade_dialog.h"

#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "tests/unit/workflow/upgrade/upgradable_cluster.h"
#include "ui/monitor/monitor_actions.h"

#include <QLineEdit>
#include <QRadioButton>

namespace howdah::test {
namespace {

class MajorUpgrade : public Monitor, protected UpgradableCluster {
protected:
    MajorUpgrade()
    {
        dialog_.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog_.show();
    }

    using Stage = ui::UpgradeDialog::Stage;

    void offer(Stage stage, const UpgradeOrder &wanted)
    {
        dialog_.setStage(stage);
        dialog_.setPlan(ui::ComparedPlan{prepared(wanted), std::make_shared<UpgradeWorkflow>(wanted)});
    }
    [[nodiscard]] QLineEdit *nameField() const { return dialog_.findChild<QLineEdit *>("confirm"); }

    ScriptedCluster cluster_;
    ui::UpgradeDialog dialog_{*cluster_.workspace};
};

TEST_F(Monitor, AnUpgradeIsNotOfferedInReadOnlyMode)
{
    show();
    EXPECT_TRUE(page_.actions().upgrade->isEnabled());
    page_.setReadOnly(true);
    EXPECT_FALSE(page_.actions().upgrade->isEnabled());
}

TEST_F(MajorUpgrade, TheRehearsalFollowsACheckWithoutBlockers)
{
    const QRadioButton *rehearsal = dialog_.findChildren<QRadioButton *>().at(1);
    EXPECT_FALSE(rehearsal->isEnabled());
    dialog_.setReport(UpgradeReport{17, 18, {{"column-type", "public.audit.call", "reg*", "app"}}});
    EXPECT_FALSE(rehearsal->isEnabled());
    EXPECT_EQ(dialog_.stage(), Stage::Check);
    dialog_.setReport(UpgradeReport{17, 18, {{"lost-slot", "cdc", {}, "app"}}});
    EXPECT_TRUE(rehearsal->isEnabled());
    EXPECT_EQ(dialog_.stage(), Stage::Rehearsal);
}

TEST_F(MajorUpgrade, TheNameConfirmsOnlyThePlanThatIsShown)
{
    offer(Stage::Upgrade, checkedOrder());
    EXPECT_FALSE(button(&dialog_, "Upgrade")->isEnabled());
    QTest::keyClicks(nameField(), "demo");
    EXPECT_TRUE(button(&dialog_, "Upgrade")->isEnabled());
    keepOldData({"pg1"});
    offer(Stage::Rollback, {});
    EXPECT_EQ(button(&dialog_, "Install and check"), nullptr);
    EXPECT_FALSE(button(&dialog_, "Roll back")->isEnabled());
}

TEST_F(MajorUpgrade, AnInterruptedRunContinuesWithoutTheName)
{
    interrupt(newUpgrade(snapshot(), 18, stamp).value().in(UpgradeState::Phase::Committed));
    offer(Stage::Continue, {18});
    EXPECT_FALSE(nameField()->isVisible());
    EXPECT_NE(button(&dialog_, "Continue"), nullptr);
}

TEST_F(MajorUpgrade, ARefusedCheckRunsNothing)
{
    dialog_.replan();
    ASSERT_TRUE(waitUntil([&] { return !dialog_.isPlanning(); }));
    EXPECT_FALSE(button(&dialog_, "Install and check")->isEnabled());
    EXPECT_TRUE(button(&dialog_, "Refresh")->isEnabled());
}

} // namespace
} // namespace howdah::test
