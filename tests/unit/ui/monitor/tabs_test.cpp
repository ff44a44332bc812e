// The tabs of Monitor: how they are reached, and that only the visible one polls.

#include "tests/support/fake_transport.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/activity/activity_tab.h"
#include "ui/monitor/activity/session_tree.h"
#include "ui/monitor/alerts/monitor_banner.h"
#include "ui/monitor/history/charts_tab.h"
#include "ui/monitor/history/logs_tab.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/topology/topology_view.h"

#include <QComboBox>
#include <QDialog>
#include <QPointer>
#include <QSignalSpy>

#include <atomic>

namespace howdah::test::tabs_test {
namespace {

using ui::MonitorTabs;

TEST_F(Monitor, EveryTabIsVisibleAndKeepsTheHealthBanner)
{
    show();
    QStringList topics;
    for (int tab = 0; tab <= MonitorTabs::Logs; ++tab) {
        page_.showTab(static_cast<MonitorTabs::Tab>(tab));
        settle();
        topics << page_.findChild<MonitorTabs *>()->property("helpTopic").toString();
        EXPECT_TRUE(page_.findChild<ui::MonitorBanner *>()->isVisible());
        EXPECT_EQ(page_.findChild<ui::TopologyView *>()->isVisible(), tab == MonitorTabs::Overview);
    }
    EXPECT_EQ(topics.join(' '), "monitor.md monitor.md#events monitor.md#charts monitor.md#activity monitor.md#logs");
}

TEST_F(Monitor, ControlPageDownAndUpCycleThroughTheTabs)
{
    show();
    page_.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page_));
    const auto *tabs = page_.findChild<MonitorTabs *>();
    QTest::keyClick(&page_, Qt::Key_PageUp, Qt::ControlModifier);
    EXPECT_EQ(tabs->current(), MonitorTabs::Logs);
    QTest::keyClick(&page_, Qt::Key_PageDown, Qt::ControlModifier);
    EXPECT_EQ(tabs->current(), MonitorTabs::Overview);
}

TEST_F(Monitor, MenuCommandsSwitchToTheTabOfTheSelectedMember)
{
    show();
    const QSignalSpy raised(&page_, &ui::MonitorPage::tabRequested);
    page_.select("pg3");
    page_.actions().logs->trigger();
    const auto *logs = page_.findChild<ui::LogsTab *>();
    ASSERT_TRUE(logs != nullptr && logs->isVisible());
    EXPECT_EQ(logs->findChild<QComboBox *>()->currentText(), "pg3");
    page_.actions().allLogs->trigger();
    EXPECT_EQ(logs->findChild<QComboBox *>()->currentText(), "All hosts");

    page_.actions().activity->trigger();
    const auto *activity = page_.findChild<ui::ActivityTab *>();
    ASSERT_TRUE(activity != nullptr && activity->isVisible());
    EXPECT_FALSE(logs->isVisible());
    EXPECT_EQ(activity->findChild<QComboBox *>()->currentData(), "pg3");
    activity->findChild<QComboBox *>()->setCurrentIndex(2);
    EXPECT_EQ(page_.selected(), "pg2");

    page_.actions().charts->trigger();
    EXPECT_TRUE(page_.findChild<ui::ChartsTab *>()->isVisible());
    EXPECT_EQ(raised.count(), 4);
    EXPECT_EQ(page_.findChild<QDialog *>(), nullptr);
}

TEST_F(Monitor, ReadOnlyAppliesToAnActivityTabThatIsAlreadyOpen)
{
    show();
    page_.showTab(MonitorTabs::Activity);
    auto *activity = page_.findChild<ui::ActivityTab *>();
    activity->showActivity(sampleActivity());
    auto *sessions = activity->findChild<ui::SessionTree *>();
    sessions->setCurrentItem(sessions->topLevelItem(0));
    EXPECT_TRUE(button(activity, "Terminate session…")->isEnabled());
    page_.setReadOnly(true);
    EXPECT_FALSE(button(activity, "Terminate session…")->isEnabled());
}

TEST_F(Monitor, AnEditedProjectRecreatesTheTabsAndAnotherProjectClosesThem)
{
    show();
    page_.showTab(MonitorTabs::Activity);
    const QPointer<ui::ActivityTab> first = page_.findChild<ui::ActivityTab *>();
    Project smaller = sample_.project;
    smaller.hosts.erase(smaller.hosts.begin() + 2);
    workspace_->monitor.replay(smaller, {});
    ASSERT_TRUE(waitUntil([&] { return first == nullptr; }));
    const auto *second = page_.findChild<ui::ActivityTab *>();
    ASSERT_TRUE(second != nullptr && second->isVisible());
    EXPECT_EQ(second->findChild<QComboBox *>()->count(), 3);
    workspace_->monitor.clear();
    EXPECT_EQ(page_.findChild<MonitorTabs *>()->current(), MonitorTabs::Overview);
}

/// Counts the connections that are open.
class CountedTransport final : public Transport {
public:
    CountedTransport(std::unique_ptr<Transport> inner, std::atomic<int> &open) : inner_(std::move(inner)), open_(open)
    {
        ++open_;
    }
    ~CountedTransport() override { --open_; }

    Result<CommandOutput> run(const Command &command, std::stop_token stop, const OutputSink &sink) override
    {
        return inner_->run(command, stop, sink);
    }
    Result<> reconnect(std::chrono::seconds limit, std::stop_token stop) override
    {
        return inner_->reconnect(limit, stop);
    }

private:
    std::unique_ptr<Transport> inner_;
    std::atomic<int> &open_;
};

TransportFactory counted(const TransportFactory &connect, std::atomic<int> &open)
{
    return [connect, &open](const HostAddress &address, std::stop_token stop) -> Result<std::unique_ptr<Transport>> {
        Result<std::unique_ptr<Transport>> made = connect(address, stop);
        if (!made)
            return made;
        return std::unique_ptr<Transport>(std::make_unique<CountedTransport>(std::move(*made), open));
    };
}

class PollingTabs : public testing::Test {
protected:
    PollingTabs()
    {
        Project project = sampleProject();
        project.hosts.resize(2);
        workspace_.monitor.replay(project, {});
        page_.select("pg1");
        page_.show();
    }
    [[nodiscard]] int sessions() const { return page_.findChild<ui::SessionTree *>()->topLevelItemCount(); }

    std::shared_ptr<FakeHost> pg1_ = std::make_shared<FakeHost>("pg1", FakeHost::Order::Any);
    std::shared_ptr<FakeHost> pg2_ = std::make_shared<FakeHost>("pg2", FakeHost::Order::Any);
    std::atomic<int> open_ = 0; ///< connections
    ui::Workspace workspace_{{{}, {}, counted(fakeTransportFactory({pg1_, pg2_}), open_), noAccess().secrets}};
    ui::MonitorPage page_{workspace_};
};

constexpr auto activeSession = R"({"busy": 1, "sessions": [{"pid": 7, "backend_start": "then", "state": "active"}]})";

TEST_F(PollingTabs, ActivityDisconnectsAndForgetsItsSessionsWhenItIsHidden)
{
    pg1_->expect({.contains = "pg_stat_activity", .out = activeSession, .repeats = true});
    settle();
    EXPECT_EQ(pg1_->connects(), 0);
    page_.showTab(MonitorTabs::Activity);
    ASSERT_TRUE(waitUntil([&] { return sessions() == 1; }));
    page_.showTab(MonitorTabs::Overview);
    EXPECT_EQ(sessions(), 0);
    EXPECT_TRUE(waitUntil([&] { return open_ == 0; }));

    page_.showTab(MonitorTabs::Activity);
    ASSERT_TRUE(waitUntil([&] { return sessions() == 1; }));
    page_.hide();
    EXPECT_TRUE(waitUntil([&] { return open_ == 0; }));
}

TEST_F(PollingTabs, ActivityDoesNotWaitForTheMemberThatWasShownBefore)
{
    pg1_->expect({.contains = "pg_stat_activity", .out = R"({"busy": 0})", .delay = std::chrono::minutes(5)});
    pg2_->expect({.contains = "pg_stat_activity", .out = activeSession, .repeats = true});
    page_.showTab(MonitorTabs::Activity);
    ASSERT_TRUE(waitUntil([&] { return !pg1_->ran().empty(); }));
    page_.findChild<ui::ActivityTab *>()->findChild<QComboBox *>()->setCurrentIndex(2);
    EXPECT_TRUE(waitUntil([&] { return sessions() == 1; }));
    EXPECT_EQ(open_.load(), 1);
}

TEST_F(PollingTabs, LogsAreFollowedOnlyWhileTheyAreVisible)
{
    pg1_->expect({.contains = "--reverse", .repeats = true});
    pg1_->expect({.contains = "--follow", .delay = std::chrono::minutes(5), .repeats = true});
    page_.showLogs("pg1");
    ASSERT_TRUE(waitUntil([&] { return open_ == 1; }));
    page_.showTab(MonitorTabs::Overview);
    ASSERT_TRUE(waitUntil([&] { return open_ == 0; }));
    page_.showTab(MonitorTabs::Logs);
    EXPECT_TRUE(waitUntil([&] { return open_ == 1; }));
    EXPECT_EQ(pg2_->connects(), 0);
}

} // namespace
} // namespace howdah::test::tabs_test
