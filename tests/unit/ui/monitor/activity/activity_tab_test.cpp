#include "ui/monitor/activity/activity_tab.h"

#include "tests/support/fake_transport.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/activity/session_tree.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"

#include <QMessageBox>

namespace howdah::test::activity_tab_test {
namespace {

constexpr auto oneSession = R"({"busy": 1, "sessions": [{"pid": 7, "backend_start": "then", "state": "active"}]})";

class ActivityOfAHost : public testing::Test {
protected:
    ActivityOfAHost()
    {
        workspace_.monitor.replay(sampleProject(), {});
        // Inactive, so it polls only when a test calls look().
        tab_ = std::make_unique<ui::ActivityTab>(workspace_, "pg1", false);
    }
    [[nodiscard]] QString trouble() const { return tab_->findChild<ui::TroubleLine *>()->text(); }
    [[nodiscard]] ui::SessionTree &tree() const { return *tab_->findChild<ui::SessionTree *>(); }
    void press(const QString &text) const
    {
        for (QPushButton *button : tab_->findChildren<QPushButton *>()) {
            if (button->text() == text)
                return button->click();
        }
        ADD_FAILURE() << "no button " << text.toStdString();
    }

    std::shared_ptr<FakeHost> host_ = std::make_shared<FakeHost>("pg1");
    ui::Workspace workspace_{{{}, {}, fakeTransportFactory({host_}), noAccess().secrets}};
    std::unique_ptr<ui::ActivityTab> tab_;
};

TEST_F(ActivityOfAHost, ThatWasLostGoesOnOverANewConnection)
{
    host_->expect({.contains = "pg_stat_activity", .error = Error{ErrorKind::Connect, "pg1 is lost", {}, {}}});
    host_->expect({.contains = "pg_stat_activity", .out = oneSession});
    tab_->look();
    ASSERT_TRUE(waitUntil([&] { return trouble().contains("pg1 is lost"); }));
    tab_->look();
    ASSERT_TRUE(waitUntil([&] { return tree().topLevelItemCount() == 1; }));
    EXPECT_EQ(trouble(), "");
    EXPECT_EQ(host_->connects(), 2);
}

TEST_F(ActivityOfAHost, SaysWhyQueriesAreNotShown)
{
    host_->expect({.contains = "pg_stat_statements", .err = "ERROR:  permission denied", .status = 3});
    tab_->findChild<ui::ViewSwitch *>()->setCurrent(ui::ActivityTab::Queries);
    tab_->look();
    EXPECT_TRUE(waitUntil([&] { return trouble().contains("permission denied"); }));
}

TEST_F(ActivityOfAHost, KeepsWhoWantedToCancelWhatHadEnded)
{
    host_->expect({.display = "cancel the query of session 7"});
    host_->expect({.contains = "pg_stat_activity", .out = R"({"busy": 0})"});
    tab_->showActivity(*parseActivity(oneSession));
    tree().setCurrentItem(tree().topLevelItem(0));
    press("Cancel &query…");
    press("Cancel &query");
    ASSERT_TRUE(waitUntil([&] { return tree().topLevelItemCount() == 0; }));
    const JournalEntry entry = workspace_.monitor.log().entries().at(0);
    EXPECT_EQ(entry.outcome, "Already ended");
    EXPECT_EQ(entry.who, whoIsHere());
    EXPECT_TRUE(host_->history().contains("Already ended"));
}

TEST_F(ActivityOfAHost, SelectsNoOtherSessionOfTheSameNumber)
{
    Activity activity = *parseActivity(oneSession);
    tab_->showActivity(activity);
    tree().setCurrentItem(tree().topLevelItem(0));
    activity.sessions[0].started = "later";
    tab_->showActivity(activity);
    EXPECT_EQ(tree().selected(), nullptr);
}

} // namespace
} // namespace howdah::test::activity_tab_test
