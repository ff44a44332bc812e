#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/alerts/monitor_banner.h"
#include "ui/monitor/alerts/watch_panel.h"
#include "ui/monitor/monitor_actions.h"

#include <gmock/gmock.h>

#include <QSignalSpy>
#include <QTableView>

namespace howdah::test::emergency_test {
namespace {

using testing::HasSubstr;

class Emergency : public Monitor {
protected:
    [[nodiscard]] std::string banner() const { return page_.findChild<ui::MonitorBanner *>()->text().toStdString(); }
    void showAllowed()
    {
        page_.actions().setWatching(true);
        show();
    }
};

TEST_F(Emergency, ALeaderThatIsNotInTheProjectIsShownAsTheLeader)
{
    showAllowed();
    Project older = sample_.project;
    older.hosts.erase(older.hosts.begin());
    workspace_->monitor.replay(older, sample_.samples());
    ASSERT_NE(card("pg1"), nullptr);
    EXPECT_TRUE(card("pg1")->member().leads);
    EXPECT_THAT(card("pg1")->accessibleName().toStdString(), HasSubstr("not in the project"));
    EXPECT_EQ(page_.picture().verdict(), "the leader is not in the project");
    EXPECT_THAT(banner(), HasSubstr("The leader pg1 is not in the project"));
    EXPECT_EQ(page_.selected(), "pg1");
    EXPECT_FALSE(page_.actions().failover->isEnabled());
    EXPECT_FALSE(page_.actions().restart->isEnabled());
    EXPECT_FALSE(page_.actions().backUp->isEnabled());
}

TEST_F(Emergency, WhileTheLeaderDoesNotAnswerFailoverExplainsTheWait)
{
    sample_.lose("pg1", "Connect to pg1: no route to host");
    showAllowed();
    EXPECT_FALSE(page_.actions().switchover->isEnabled());
    EXPECT_FALSE(page_.actions().failover->isEnabled());
    EXPECT_THAT(page_.actions().failover->toolTip().toStdString(), HasSubstr("for the lock to expire"));
    EXPECT_THAT(banner(), HasSubstr("for the lock to expire"));

    sample_.pause();
    show();
    EXPECT_FALSE(page_.actions().switchover->isEnabled());
    EXPECT_THAT(banner(), HasSubstr("automatic failover is paused"));
}

TEST_F(Emergency, AMemberWhosePatroniIsGoneIsNotShownAsRunning)
{
    sample_.host("pg1").patroni.reset();
    showAllowed();
    EXPECT_EQ(card("pg1")->member().state, ui::State::Unknown);
    EXPECT_EQ(page_.picture().verdict(), "the leader is not responding");
    EXPECT_NE(page_.picture().state(), ui::State::Ok);
    EXPECT_FALSE(page_.actions().switchover->isEnabled());
}

TEST_F(Emergency, AMemberThatThePauseKeepsStoppedOffersResume)
{
    sample_.pause();
    sample_.host("pg3").patroni->insert("state", "stopped");
    showAllowed();
    const std::vector<ui::MonitorFinding> &findings = page_.picture().findings;
    const auto stopped = std::ranges::find_if(
        findings, [](const ui::MonitorFinding &one) { return one.alert.kind == AlertKind::MemberState; });
    ASSERT_NE(stopped, findings.end());
    auto *panel = page_.findChild<ui::WatchPanel *>();
    for (QTableView *table : panel->findChildren<QTableView *>()) {
        if (table->accessibleName() == "Alerts")
            table->selectRow(static_cast<int>(stopped - findings.begin()));
    }
    QPushButton *resume = button(panel, "Resume failover…");
    ASSERT_NE(resume, nullptr);
    const QSignalSpy triggered(page_.actions().pause, &QAction::triggered);
    resume->click();
    EXPECT_EQ(triggered.count(), 1);
}

} // namespace
} // namespace howdah::test::emergency_test
