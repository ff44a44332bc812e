#include "ui/monitor/maintenance/update_dialog.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/ui/monitor/maintenance/dialog_fixture.h"
#include "tests/unit/ui/wizard_review/compared.h"

#include <gmock/gmock.h>

#include <QTreeWidget>

namespace howdah::test::update_dialog_test {
namespace {

using testing::HasSubstr;

class UpdateDialogTest : public testing::Test {
protected:
    UpdateDialogTest()
    {
        QObject::connect(&dialog, &ui::UpdateDialog::agreed, [this](const auto &update) { begun = update; });
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
    }
    [[nodiscard]] QAbstractButton *go() const { return buttonOf(dialog, "Update now"); }

    std::unique_ptr<ui::Workspace> workspace = workspaceFor(plainProject());
    ui::UpdateDialog dialog{*workspace};
    std::shared_ptr<const ui::ComparedPlan> begun;
};

TEST_F(UpdateDialogTest, NamesVersionsAndOrderBeforeAnythingMoves)
{
    dialog.setPlan(offeringPostgres("17.10-1"));
    EXPECT_THAT(wordsOf(dialog), HasSubstr("pg2, pg3, pg1"));
    EXPECT_EQ(dialog.findChild<QTreeWidget *>()->topLevelItem(0)->text(2), "17.10-1");
    typeInto(dialog, "Start no host after", "dawn");
    EXPECT_FALSE(go()->isEnabled());
    typeInto(dialog, "Start no host after", "04:00");
    EXPECT_FALSE(begun);
    go()->click();
    ASSERT_TRUE(begun);
    EXPECT_TRUE(begun->window.until.isValid());
    EXPECT_NE(begun->plan.find("pg2/update"), nullptr);
}

TEST_F(UpdateDialogTest, HostsThatDoNotAnswerAreNotUpToDate)
{
    dialog.preview(dialog.makeWorkflow());
    ASSERT_TRUE(waitUntil([&] { return !dialog.isPlanning(); }));
    EXPECT_THAT(wordsOf(dialog), HasSubstr("Could not read the state of 4 of 4 hosts"));
    EXPECT_FALSE(go()->isEnabled());
}

TEST_F(UpdateDialogTest, AScheduledUpdateWaitsAndCanBeCancelled)
{
    dialog.setPlan(offeringPostgres("17.10-1"));
    typeInto(dialog, "Begin at", "2099-01-01 02:00");
    buttonOf(dialog, "Schedule update")->click();
    ASSERT_TRUE(begun);
    ui::Deployment &deployment = workspace->deployment;
    deployment.start(begun, {});
    ASSERT_TRUE(waitUntil([&] { return deployment.notice().contains("2099-01-01 02:00"); }));
    EXPECT_TRUE(deployment.isScheduled());
    deployment.requestStop();
    ASSERT_TRUE(waitUntil([&] { return deployment.end().has_value(); }));
    EXPECT_FALSE(deployment.end()->run);
    EXPECT_EQ(deployment.end()->error.value_or(Error()).kind, ErrorKind::Cancelled);
}

TEST_F(UpdateDialogTest, AScheduledUpdateMayMeetAnotherLeaderButNoOtherVersion)
{
    dialog.setPlan(offeringPostgres("17.10-1"));
    typeInto(dialog, "Begin at", "2099-01-01 02:00");
    buttonOf(dialog, "Schedule update")->click();
    ASSERT_TRUE(begun);
    ui::ComparedPlan reordered = *begun;
    std::swap(reordered.plan.steps.at(0), reordered.plan.steps.at(1));
    EXPECT_TRUE(begun->workflow->confirm(*begun, reordered));
    EXPECT_FALSE(begun->workflow->confirm(*begun, offeringPostgres("17.11-1")));
}

} // namespace
} // namespace howdah::test::update_dialog_test
