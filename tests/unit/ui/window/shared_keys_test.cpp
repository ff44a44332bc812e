#include "tests/support/ui/shared_keys.h"

#include "tests/support/ui/samples.h"
#include "ui/document/files/file_cards.h"
#include "ui/document/files/recent_projects.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/widgets/forms/form.h"
#include "ui/window/main_window.h"
#include "ui/window/notice_area.h"

#include <gtest/gtest.h>

#include <QAbstractButton>
#include <QCoreApplication>
#include <QLineEdit>
#include <QMenuBar>
#include <QTemporaryDir>
#include <QTest>
#include <QTranslator>

namespace howdah::test {
namespace {

class SharedKeys : public testing::TestWithParam<const char *> {
public:
    SharedKeys()
    {
        EXPECT_TRUE(translator_.load(QStringLiteral(":/i18n/howdah_%1.qm").arg(QLatin1String(GetParam()))));
        QCoreApplication::installTranslator(&translator_);
    }
    ~SharedKeys() override { QCoreApplication::removeTranslator(&translator_); }

protected:
    QTemporaryDir folder_;
    QTranslator translator_;
};

// A key that two want opens neither, or moves a leader where somebody wanted to save.
TEST_P(SharedKeys, ThereAreNoneOnAnyPage)
{
    ui::RecentProjects recent(folder_.filePath("settings.ini"));
    ui::MainWindow window(noAccess(), recent);
    window.resize(1440, 900);
    window.show();
    EXPECT_EQ(sharedKeys(window).join("; ").toStdString(), "") << "at the start";
    window.begin(sampleProject());
    answerAll(window.workspace());
    for (const ui::Step step : ui::allSteps) {
        window.goTo(step);
        QCoreApplication::processEvents();
        EXPECT_EQ(sharedKeys(window).join("; ").toStdString(), "") << ui::title(step).toStdString();
    }
    window.showMonitor();
    QCoreApplication::processEvents();
    EXPECT_EQ(sharedKeys(window).join("; ").toStdString(), "") << "in Monitor";
}

// The scenes of each page are held against these, without a window.
TEST_P(SharedKeys, WhatStandsAroundAPageIsKnownToItsScenes)
{
    ui::RecentProjects recent(folder_.filePath("settings.ini"));
    ui::MainWindow window(noAccess(), recent);
    window.begin(sampleProject());
    window.goTo(ui::Step::Disks);
    QStringList titles;
    for (const QAction *menu : window.menuBar()->actions())
        titles << menu->text();
    EXPECT_EQ(titles, menuTitles());
    EXPECT_EQ(sharedKeys(window, footerTexts()).size(), footerTexts().size());
}

TEST(LabelKeys, LeadIntoAFieldThatHasAButtonBesideIt)
{
    ui::Form form;
    auto *first = new QLineEdit;
    auto *file = new ui::FileField(QStringLiteral("A certificate"), QStringLiteral("*"));
    form.addField(QStringLiteral("name"), QStringLiteral("&Name"), first);
    form.addField(QStringLiteral("ca"), QStringLiteral("Cust&om CA"), file);
    form.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&form));
    QTest::keyClick(first, Qt::Key_O, Qt::AltModifier);
    EXPECT_TRUE(file->hasFocus());
}

// They come up above whichever page there is, and no letter is free on all of them. F6 leads there.
TEST_P(SharedKeys, CardsAboveThePagesWantNone)
{
    ui::RecentProjects recent(folder_.filePath("settings.ini"));
    const ui::MainWindow window(noAccess(), recent);
    const ui::LockedCard locked(QStringLiteral("orders.howdah"), {});
    const ui::ChangedOnDiskCard changed(QStringLiteral("orders.howdah"), QStringLiteral("a line"), true);
    for (const QWidget *cards :
         std::initializer_list<const QWidget *>{window.findChild<ui::NoticeArea *>(), &locked, &changed}) {
        const QList<QAbstractButton *> buttons = cards->findChildren<QAbstractButton *>();
        EXPECT_FALSE(buttons.isEmpty());
        for (const QAbstractButton *button : buttons)
            EXPECT_TRUE(QKeySequence::mnemonic(button->text()).isEmpty()) << button->text().toStdString();
    }
}

INSTANTIATE_TEST_SUITE_P(Languages, SharedKeys, testing::Values("en", "de"));

TEST(OperationKeys, NothingThatInterruptsClientsHasAShortcut)
{
    QTemporaryDir folder;
    ui::RecentProjects recent(folder.filePath("settings.ini"));
    ui::MainWindow window(noAccess(), recent);
    window.begin(sampleProject());
    window.showMonitor();
    const auto *actions = window.findChild<ui::MonitorActions *>();
    ASSERT_NE(actions, nullptr);
    for (const QAction *action : {actions->switchover, actions->failover, actions->restart, actions->reinitialize,
                                  actions->restore, actions->services})
        EXPECT_TRUE(action->shortcut().isEmpty()) << action->text().toStdString();
}

} // namespace
} // namespace howdah::test
