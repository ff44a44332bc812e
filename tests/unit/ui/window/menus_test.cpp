#include "tests/unit/ui/monitor/live_sample.h"
#include "tests/unit/ui/window/main_window_fixture.h"
#include "ui/monitor/alerts/protection_summary.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/window/locator.h"
#include "ui/wizard/alerting/alerting_dialogs.h"
#include "ui/wizard/alerting/alerting_page.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QCompleter>
#include <QFocusEvent>
#include <QPushButton>
#include <QStringListModel>
#include <QTest>

#include <algorithm>

namespace howdah::test {
namespace {

using MenusTest = MainWindowFixture;

TEST_F(MenusTest, TheMonitorsActionsAreInTheMenus)
{
    const ui::MonitorActions &actions = window_.findChild<ui::MonitorPage *>()->actions();
    EXPECT_TRUE(menu("Cluster")->actions().contains(actions.switchover));
    EXPECT_TRUE(menu("Cluster")->actions().contains(actions.failover));
    EXPECT_TRUE(menu("Member")->actions().contains(actions.restart));
    EXPECT_TRUE(menu("Backups")->actions().contains(actions.backUp));
}

TEST_F(MenusTest, NoMenuHasMoreThanTwelveEntries)
{
    const QList<QMenu *> menus = window_.menuBar()->findChildren<QMenu *>();
    ASSERT_GE(menus.size(), 8);
    for (const QMenu *one : menus)
        EXPECT_LE(std::ranges::count_if(
                      one->actions(), [](const QAction *entry) { return entry->isVisible() && !entry->isSeparator(); }),
                  12)
            << one->title().toStdString();
}

TEST_F(MenusTest, TheLocatorFindsTasksByTheirUsualNames)
{
    window_.begin(sampleProject());
    window_.showMonitor();
    LiveSample(sampleProject()).showIn(window_.workspace());
    auto *locator = window_.findChild<ui::Locator *>();
    for (const auto &[query, wanted] : {std::pair{"recover table", "Recover a table or database"},
                                        {"add database", "Databases"},
                                        {"pooler", "Connection pooling"},
                                        {"pull", "Update project from the cluster"},
                                        {"rolling restart", "Restart"},
                                        {"kill query", "Activity"},
                                        {"pitr", "Point-in-time recovery"}}) {
        locator->clear();
        QFocusEvent focus(QEvent::FocusIn, Qt::PopupFocusReason);
        QCoreApplication::sendEvent(locator, &focus);
        QTest::keyClicks(locator, query);
        const QStringList found = qobject_cast<QStringListModel *>(locator->completer()->model())->stringList();
        EXPECT_FALSE(found.mid(0, 5).filter(wanted).isEmpty()) << query << ": " << found.join(", ").toStdString();
        locator->completer()->popup()->hide();
    }
}

TEST_F(MenusTest, EveryModeHasAShortcut)
{
    window_.begin(sampleProject());
    using enum ui::Place;
    const std::array places{SetUp, Overview, Backups, Databases, Parameters};
    for (int i : {4, 3, 2, 1, 0}) {
        const QList<QAction *> all = window_.actions();
        const auto entry =
            std::ranges::find(all, QKeySequence(Qt::CTRL | static_cast<Qt::Key>(Qt::Key_1 + i)), &QAction::shortcut);
        ASSERT_NE(entry, all.end()) << i;
        (*entry)->trigger();
        EXPECT_EQ(window_.findChild<ui::Sidebar *>()->current(), places.at(static_cast<std::size_t>(i)));
    }
}

TEST_F(MenusTest, TheSidebarLeadsToEveryPageAndHasNoNameTwice)
{
    window_.begin(sampleProject());
    const auto *sidebar = window_.findChild<ui::Sidebar *>();
    QStringList names;
    std::set<std::optional<ui::Place>> reached;
    for (QPushButton *row : sidebar->findChildren<QPushButton *>()) {
        row->click();
        names << row->accessibleName();
        reached.insert(sidebar->current());
    }
    EXPECT_EQ(reached.size(), 10U);
    for (const ui::Step step : ui::wizardSteps)
        names << ui::title(step);
    EXPECT_EQ(names.removeDuplicates(), 0);
}

TEST_F(MenusTest, WithoutAProjectThereIsNoClusterToOperate)
{
    for (const char *title : {"Cluster", "Member", "Backups"})
        EXPECT_FALSE(menu(title)->menuAction()->isEnabled()) << title;
    window_.begin(sampleProject());
    for (const char *title : {"Cluster", "Member", "Backups"})
        EXPECT_TRUE(menu(title)->menuAction()->isEnabled()) << title;
}

TEST_F(MenusTest, WhileMonitorIsClosedNothingIsAskedOfTheClusterAndTheMenuSaysWhy)
{
    window_.begin(sampleProject());
    EXPECT_FALSE(action("Switchover")->isEnabled());
    EXPECT_TRUE(action("Switchover")->toolTip().contains("Open Monitor"));
    EXPECT_TRUE(menu("Cluster")->toolTipsVisible());
}

TEST_F(MenusTest, ProtectionLeadsToAlertingWhichThenHasMenuEntries)
{
    window_.begin(sampleProject());
    window_.showMonitor();
    LiveSample(window_.workspace().document.project()).showIn(window_.workspace());
    EXPECT_FALSE(action("Send a test alert…")->isVisible());
    const auto *summary = window_.findChild<ui::ProtectionSummary *>();
    summary->findChild<QAbstractButton *>()->click();
    auto *link = summary->panel()->findChild<QAbstractButton *>("alerts");
    ASSERT_TRUE(link->isVisible());
    link->click();
    EXPECT_TRUE(waitUntil([&] { return window_.findChild<ui::AlertingPage *>()->isVisible(); }));

    window_.workspace().document.edit("On", {}, [](Project &project) { project.monitoring.prometheus = true; });
    window_.showMonitor();
    action("Send a test alert…")->trigger();
    auto *test = window_.findChild<ui::TestAlertDialog *>();
    ASSERT_TRUE(test != nullptr && test->isVisible());
    test->reject();
    action("Export monitoring configuration…")->trigger();
    const auto *exported = window_.findChild<ui::MonitoringExportDialog *>();
    EXPECT_TRUE(exported != nullptr && exported->isVisible());
}

TEST_F(MenusTest, EveryMenuEntryHasAMnemonicOfItsOwn)
{
    for (const QAction *menu : window_.menuBar()->actions()) {
        QSet<QChar> used;
        for (const QAction *entry : menu->menu()->actions()) {
            const qsizetype at = entry->text().indexOf('&');
            if (at < 0 || entry->isSeparator())
                continue;
            const QChar letter = entry->text().at(at + 1).toLower();
            EXPECT_FALSE(used.contains(letter)) << entry->text().toStdString();
            used.insert(letter);
        }
    }
}

} // namespace
} // namespace howdah::test
