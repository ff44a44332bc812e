#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/alerts/monitor_banner.h"
#include "ui/monitor/inspector/inspector.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/operations/failover_dialog.h"
#include "ui/monitor/topology/members_model.h"
#include "ui/monitor/topology/members_table.h"
#include "ui/monitor/topology/topology_view.h"
#include "ui/widgets/text.h"

#include <QAccessible>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableView>
#include <QToolBar>

#include <algorithm>

namespace howdah::test {
namespace {

TEST_F(Monitor, TheLeaderIsSelectedFirst)
{
    show();
    EXPECT_EQ(page_.selected(), "pg1");
    EXPECT_TRUE(card("pg1")->isChecked());
}

TEST_F(Monitor, SaysThatNothingIsWrongOnlyAfterAnAnswer)
{
    const auto saysSo = [&] {
        return std::ranges::any_of(page_.findChildren<QLabel *>(), [](const QLabel *label) {
            return label->text().startsWith("No problems detected");
        });
    };
    page_.show();
    workspace_->monitor.replay(sample_.project, {});
    EXPECT_FALSE(saysSo());
    show();
    EXPECT_TRUE(QTest::qWaitFor(saysSo));
}

TEST_F(Monitor, ClicksAndArrowsSelectAndTheTableFollows)
{
    show();
    QTest::mouseClick(card("pg3"), Qt::LeftButton);
    EXPECT_EQ(page_.selected(), "pg3");
    card("pg3")->setFocus();
    QTest::keyClick(card("pg3"), Qt::Key_Up);
    EXPECT_EQ(page_.selected(), "pg2");
    EXPECT_EQ(page_.findChild<QTableView *>("members")->currentIndex().row(), 1);
}

TEST_F(Monitor, WhatAScreenReaderTogglesIsChosen)
{
    show();
    const auto toggle = [](QWidget *widget) {
        QAccessible::queryAccessibleInterface(widget)->actionInterface()->doAction(
            QAccessibleActionInterface::toggleAction());
    };
    toggle(card("pg3"));
    EXPECT_EQ(page_.selected(), "pg3");
    EXPECT_FALSE(card("pg1")->isChecked());
    toggle(card("pg3"));
    EXPECT_EQ(page_.selected(), "pg3");
    EXPECT_TRUE(card("pg3")->isChecked());
    toggle(button(&page_, "Table"));
    EXPECT_TRUE(page_.findChild<QTableView *>("members")->isVisible());
    toggle(button(&page_, "Graph"));
    EXPECT_FALSE(page_.findChild<QTableView *>("members")->isVisible());
}

TEST_F(Monitor, TheSelectionStaysWhenTheLeaderChanges)
{
    show();
    page_.select("pg3");
    sample_.member("pg1").insert("role", "replica");
    sample_.member("pg2").insert("role", "leader");
    workspace_->monitor.replay(sample_.project, sample_.samples());
    EXPECT_EQ(page_.selected(), "pg3");
    EXPECT_LT(card("pg2")->y(), card("pg1")->y());
}

TEST_F(Monitor, ACardTellsScreenReadersEverything)
{
    sample_.setLag("pg3", 212LL * 1024 * 1024);
    sample_.member("pg3").insert("pending_restart", true);
    sample_.host("pg3").patroni->insert("pending_restart", true);
    show();
    const QString text = card("pg3")->accessibleName();
    for (const char *part : {"pg3", "Replica", "warning", "212 MiB", "restart pending"})
        EXPECT_TRUE(text.contains(QLatin1String(part))) << text.toStdString();
}

TEST_F(Monitor, ActionsAreOffWithTheirReason)
{
    show();
    ui::MonitorActions &actions = page_.actions();
    EXPECT_TRUE(actions.switchover->isEnabled());
    EXPECT_FALSE(actions.failover->isEnabled());
    EXPECT_TRUE(actions.failover->toolTip().contains("is the leader and is healthy"));
    EXPECT_FALSE(actions.reinitialize->isEnabled()); // the leader is selected
    page_.select("pg3");
    EXPECT_TRUE(actions.reinitialize->isEnabled());
    page_.select("lb1");
    EXPECT_FALSE(actions.reload->isEnabled());
    EXPECT_TRUE(actions.restart->isEnabled()) << "as a rolling restart";
    for (const QAction *action : {actions.switchover, actions.failover, actions.pause, actions.backUp})
        EXPECT_TRUE(action->property("changesHosts").toBool());
}

TEST_F(Monitor, ReadOnlyTurnsEverythingOff)
{
    show();
    page_.setReadOnly(true);
    EXPECT_FALSE(page_.actions().switchover->isEnabled());
    EXPECT_EQ(page_.actions().switchover->toolTip(), "Read-only mode is on");
    page_.setReadOnly(false);
    EXPECT_TRUE(page_.actions().switchover->isEnabled());
}

TEST_F(Monitor, AScheduledSwitchoverCanBeCancelled)
{
    show();
    EXPECT_FALSE(page_.actions().cancelSwitchover->isVisible());
    sample_.schedule("pg2");
    workspace_->monitor.replay(sample_.project, sample_.samples());
    EXPECT_TRUE(page_.actions().cancelSwitchover->isVisible());
    EXPECT_TRUE(page_.picture().findings.front().text.contains("A switchover to pg2 is scheduled"));
}

TEST_F(Monitor, TheLeadersDetailsListItsSlotsByRetainedWal)
{
    LivePostgres live = sample_.host("pg1").live.value_or(LivePostgres());
    live.risks.replicationSlots = {{.name = "small", .active = true}, {.name = "forgotten", .retained = 5 << 20}};
    sample_.host("pg1").live = live;
    show();
    page_.select("pg1");
    const QString details = page_.findChild<ui::Inspector *>()->asText();
    EXPECT_GT(details.indexOf("forgotten"), 0);
    EXPECT_GT(details.indexOf("small"), details.indexOf("forgotten"));
}

TEST_F(Monitor, ReadOnlyAlsoHoldsForTheButtonsOfTheInspector)
{
    sample_.noLeader();
    show();
    page_.select("pg3");
    QPushButton *failover = button(&page_, "Fail over to pg3…");
    ASSERT_NE(failover, nullptr);
    EXPECT_TRUE(failover->isEnabled());
    page_.setReadOnly(true);
    EXPECT_FALSE(failover->isEnabled());
    page_.actions().failOverTo("pg3");
    EXPECT_EQ(page_.findChild<ui::FailoverDialog *>(), nullptr);
}

TEST_F(Monitor, WithoutALeaderFailoverIsOfferedAndSwitchoverIsNot)
{
    sample_.noLeader();
    show();
    EXPECT_FALSE(page_.actions().switchover->isEnabled());
    EXPECT_TRUE(page_.actions().failover->isEnabled());
    EXPECT_FALSE(page_.actions().backUp->isEnabled());
}

TEST_F(Monitor, ItSaysTheWorstForTheProjectBar)
{
    QSignalSpy spy(&page_, &ui::MonitorPage::stateChanged);
    show();
    ASSERT_FALSE(spy.isEmpty());
    EXPECT_EQ(spy.last().at(1).toString(), "healthy");
}

TEST_F(Monitor, NarrowPagesShowTheInspectorInsteadOfTheGraph)
{
    show();
    page_.resize(968, 560);
    page_.showView(ui::MonitorPage::Details);
    QTest::qWait(10);
    EXPECT_FALSE(page_.findChild<ui::TopologyView *>()->isVisible());
    page_.resize(1440, 780);
    QTest::qWait(10);
    EXPECT_TRUE(page_.findChild<ui::TopologyView *>()->isVisible());
}

TEST_F(Monitor, ThreeMembersFitTheSmallestWindowWithoutScrolling)
{
    show();
    page_.resize(968, 560);
    QTest::qWait(30);
    const auto *graph = page_.findChild<ui::TopologyView *>();
    EXPECT_FALSE(graph->verticalScrollBar()->isVisible())
        << graph->widget()->height() << " in " << graph->viewport()->height();
    EXPECT_FALSE(graph->horizontalScrollBar()->isVisible());
}

TEST_F(Monitor, StartWatchesAndStopEnds)
{
    page_.start();
    EXPECT_TRUE(workspace_->monitor.isWatching());
    EXPECT_TRUE(waitUntil([&] { return page_.picture().nobodyReached; })); // the workspace reaches nobody
    page_.stop();
    EXPECT_FALSE(workspace_->monitor.isWatching());
}

TEST_F(Monitor, ColumnsThatGaveWayComeBackAsWideAsTheirHeads)
{
    show();
    page_.showView(ui::MonitorPage::Table);
    page_.resize(968, 560);
    QTest::qWait(10);
    auto *table = page_.findChild<ui::MembersTable *>();
    table->fit(true);
    for (int column = 0; column < ui::MembersModel::Count; ++column) {
        if (!table->isColumnHidden(column)) {
            EXPECT_GE(table->columnWidth(column), table->horizontalHeader()->sectionSizeHint(column)) << column;
        }
    }
    EXPECT_FALSE(table->horizontalScrollBar()->isVisible());
}

TEST_F(Monitor, ANarrowToolBarKeepsItsButtons)
{
    show();
    page_.resize(1024, 560);
    QTest::qWait(0);
    EXPECT_TRUE(page_.findChild<QToolBar *>()->widgetForAction(page_.actions().reinitialize)->isVisible());
}

TEST_F(Monitor, TheTabsStayInPlaceWhenTheBannerGetsAButton)
{
    page_.resize(1366, 680);
    const auto top = [&] {
        show();
        settle();
        return page_.findChild<ui::MonitorTabs *>()->y();
    };
    const int healthy = top();
    sample_.pause();
    EXPECT_EQ(top(), healthy);
}

TEST_F(Monitor, AClusterWhoseLeaderIsSilentIsNotSaidToWork)
{
    sample_.lose("pg1", "timed out");
    show();
    EXPECT_EQ(ui::pictureOf(workspace_->monitor, sample_.when).verdict(), "the leader is not responding");
    EXPECT_EQ(card("pg1")->member().stateText, "not responding");
    for (const QLabel *label : page_.findChildren<QLabel *>())
        EXPECT_FALSE(label->isVisible() && label->text().contains("If pg1 fails"));
}

TEST_F(Monitor, TheBannerSaysWhatALostBalancerMeans)
{
    sample_.lose("lb1", "timed out");
    show();
    EXPECT_EQ(ui::pictureOf(workspace_->monitor, sample_.when).verdict(), "needs attention");
    EXPECT_TRUE(page_.findChild<ui::MonitorBanner *>()->text().contains("cannot connect"));
}

TEST_F(Monitor, SilentHostsAreAnOutageOnlyOfWhatWasSeenRunning)
{
    std::vector<HostSample> samples = sample_.samples();
    for (HostSample &sample : samples)
        sample.facts = fail(ErrorKind::Connect, "refuses connections");
    auto *banner = page_.findChild<ui::MonitorBanner *>();
    for (const bool hasServed : {false, true}) {
        workspace_->setServed(hasServed);
        workspace_->monitor.replay(sample_.project, samples);
        EXPECT_TRUE(banner->text().contains("refuses connections"));
        EXPECT_EQ(banner->text().contains("no record of a deployment"), !hasServed);
        EXPECT_EQ(button(banner, "Go to Review") != nullptr, !hasServed);
    }
}

TEST_F(Monitor, TheBannersHeadlineWrapsWhereItIsShortOfRoom)
{
    sample_.pause();
    show();
    auto *banner = page_.findChild<ui::MonitorBanner *>();
    auto *headline = banner->findChild<QLabel *>();
    ASSERT_TRUE(headline->text().endsWith("no replica will be promoted."));
    button(banner, "Resume failover…")->setMinimumWidth(600); // as a wordier language has it
    page_.resize(968, 560);
    QTest::qWait(0);
    EXPECT_LT(headline->width(), headline->fontMetrics().horizontalAdvance(headline->text()));
    EXPECT_GE(headline->height(), headline->heightForWidth(headline->width()));
}

TEST_F(Monitor, AMembersLongStateTakesFurtherLines)
{
    sample_.setLag("pg3", 212LL << 20U);
    sample_.when -= 12'000; // the column of ages leaves less room for the state
    show();
    page_.showView(ui::MonitorPage::Table);
    page_.resize(968, 560);
    QTest::qWait(0);
    const auto *table = page_.findChild<ui::MembersTable *>();
    EXPECT_EQ(table->rowHeight(0), table->verticalHeader()->defaultSectionSize());
    EXPECT_GT(table->rowHeight(2), table->rowHeight(0));
}

TEST_F(Monitor, TheForecastCountsTheLastWritesAndIsWholeInTheSmallestWindow)
{
    for (const char *member : {"pg1", "pg2", "pg3"}) {
        sample_.host(member).patroniConfig->insert("synchronous_mode", false);
        sample_.host(member).patroniConfig->insert("maximum_lag_on_failover", 1 << 20);
    }
    sample_.member("pg2").insert("role", "replica");
    sample_.setLag("pg2", 512 << 10U);
    sample_.setLag("pg3", 768 << 10U);
    show();
    page_.resize(968, 560);
    QTest::qWait(0);
    const QString forecast = page_.picture().whatIf;
    EXPECT_TRUE(forecast.contains("512 KiB of unreplicated WAL and the most recent commits may be lost"))
        << forecast.toStdString();
    const auto labels = page_.findChild<ui::MonitorBanner *>()->findChildren<QLabel *>();
    const auto label =
        std::find_if(labels.begin(), labels.end(), [&](const QLabel *one) { return one->text() == forecast; });
    ASSERT_NE(label, labels.end());
    EXPECT_GE((*label)->height(), (*label)->heightForWidth((*label)->width()));
}

} // namespace
} // namespace howdah::test
