#include "ui/monitor/upgrade/upgrade_dialog.h"

#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "tests/unit/workflow/upgrade/upgradable_cluster.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/widgets/forms/type_to_confirm.h"

#include <QLineEdit>

namespace howdah::test {
namespace {

class MajorUpgrade : public Monitor, protected UpgradableCluster {
protected:
    MajorUpgrade()
    {
        dialog_.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog_.show();
    }

    void offer(const UpgradeOrder &wanted)
    {
        dialog_.offer(std::make_shared<UpgradeWorkflow>(wanted), prepared(wanted));
    }
    [[nodiscard]] QLineEdit *nameField() const
    {
        return dialog_.findChild<ui::TypeToConfirm *>()->findChild<QLineEdit *>();
    }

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
    EXPECT_FALSE(button(&dialog_, "Rehearse")->isEnabled());
    dialog_.showReport(UpgradeReport{17, 18, {{"column-type", "public.audit.call", "reg*", "app"}}});
    EXPECT_FALSE(button(&dialog_, "Rehearse")->isEnabled());
    EXPECT_FALSE(nameField()->isVisible());
    dialog_.showReport(UpgradeReport{17, 18, {{"lost-slot", "cdc", {}, "app"}}});
    EXPECT_TRUE(button(&dialog_, "Rehearse")->isEnabled());
}

TEST_F(MajorUpgrade, TheNameConfirmsOnlyThePlanThatIsShown)
{
    offer(checkedOrder());
    EXPECT_FALSE(button(&dialog_, "Upgrade")->isEnabled());
    QTest::keyClicks(nameField(), "demo");
    EXPECT_TRUE(button(&dialog_, "Upgrade")->isEnabled());
    keepOldData({"pg1"});
    offer({});
    EXPECT_EQ(button(&dialog_, "Check"), nullptr);
    EXPECT_FALSE(button(&dialog_, "Roll back")->isEnabled());
}

TEST_F(MajorUpgrade, AnInterruptedRunContinuesWithoutTheName)
{
    interrupt(newUpgrade(snapshot(), 18, stamp).value().in(UpgradeState::Phase::Committed));
    offer({18});
    EXPECT_FALSE(nameField()->isVisible());
    EXPECT_NE(button(&dialog_, "Continue"), nullptr);
}

TEST_F(MajorUpgrade, ARefusedCheckRunsNothing)
{
    button(&dialog_, "Check")->click();
    EXPECT_FALSE(button(&dialog_, "Check")->isEnabled());
    ASSERT_TRUE(waitUntil([&] { return !dialog_.isPlanning(); }));
    EXPECT_FALSE(dialog_.run().isRunning());
    EXPECT_TRUE(button(&dialog_, "Check")->isEnabled());
}

} // namespace
} // namespace howdah::test
