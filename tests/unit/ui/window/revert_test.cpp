// The ways to take a change back: Cancel, Discard and Revert.

#include "core/project/file/project_file.h"
#include "tests/unit/ui/window/main_window_fixture.h"
#include "ui/document/tasks.h"
#include "ui/pages/apply_dialog.h"
#include "ui/pages/databases/user_table.h"
#include "ui/pages/history_dialog.h"
#include "ui/window/changes_bar.h"

#include <QPushButton>
#include <QSignalSpy>
#include <QTreeWidget>

namespace howdah::test::revert_test {
namespace {

class TakingBack : public MainWindowFixture {
protected:
    TakingBack()
    {
        for (const char *size : {"4MB", "8MB", "1GB"}) {
            deployed_.postgres.parameters.insert("work_mem", size);
            deployed_.postgres.users = {{.name = "bi", .access = {{"app", "read-only"}}}};
            history_.record =
                withState(history_.record.revisions.empty() ? std::nullopt : std::optional(history_.record),
                          {sharedProject(deployed_), {}},
                          {0, size, "alice@laptop", "alice", QDateTime::currentDateTimeUtc(), true});
        }
        window_.begin(deployed_);
        furnish(window_.workspace(), deployed_);
        window_.workspace().setServed(true);
        window_.goTo(ui::Step::Databases);
    }
    [[nodiscard]] ui::ProjectDocument &document() { return window_.workspace().document; }
    [[nodiscard]] QString workMem() { return document().project().postgres.parameters.value("work_mem"); }
    static void press(const QWidget &parent, const QString &text)
    {
        for (QPushButton *button : parent.findChildren<QPushButton *>()) {
            if (button->text().remove('&') == text)
                return button->click();
        }
        ADD_FAILURE() << text.toStdString();
    }
    template <typename Dialog> [[nodiscard]] Dialog *shown()
    {
        Dialog *found = nullptr;
        EXPECT_TRUE(waitUntil([&] {
            for (Dialog *dialog : window_.findChildren<Dialog *>())
                found = dialog->isVisible() ? dialog : found;
            return found != nullptr;
        }));
        return found;
    }
    [[nodiscard]] ui::ApplyDialog *removeUser()
    {
        const auto *users = window_.findChild<ui::UserTable *>();
        auto *table = users->findChild<QTreeWidget *>();
        table->setCurrentItem(table->findItems("bi", Qt::MatchExactly).value(0));
        press(*users, "Remove access");
        EXPECT_TRUE(document().project().postgres.users.empty());
        return shown<ui::ApplyDialog>();
    }
    /// Waits until the hosts have turned out to be unreachable.
    [[nodiscard]] ui::HistoryDialog *openHistory()
    {
        action("Deployment history")->trigger();
        auto *dialog = shown<ui::HistoryDialog>();
        EXPECT_TRUE(waitUntil([&] { return dialog->findChild<QPushButton *>("reload")->isEnabled(); }));
        EXPECT_FALSE(dialog->findChild<QPushButton *>("revert")->isEnabled());
        dialog->setHistory(history_);
        return dialog;
    }

    Project deployed_ = sampleProject();
    DeploymentHistory history_;
};

TEST_F(TakingBack, CancelUndoesOnlyTheEditOfTheAction)
{
    document().edit("Set", {}, [](Project &project) { project.backup.retainDays = 35; });
    const Project before = document().project();
    ui::ApplyDialog *dialog = removeUser();
    document().acceptWarning("some-rule", true);
    dialog->reject();
    EXPECT_TRUE(document().project() == before);
    press(*removeUser(), "Open Review");
    EXPECT_TRUE(document().project().postgres.users.empty());
}

TEST_F(TakingBack, CancelStaysInPlaceWhenTheComparisonEnds)
{
    const ui::ApplyDialog *dialog = removeUser();
    const auto places = [&] {
        QCoreApplication::processEvents();
        QList<QPoint> points;
        for (const QPushButton *button : dialog->findChildren<QPushButton *>(Qt::FindDirectChildrenOnly))
            points << (button->isVisible() ? button->mapToGlobal(QPoint()) : QPoint());
        return points;
    };
    const QList<QPoint> before = places();
    ASSERT_TRUE(waitUntil([&] { return window_.workspace().comparison.latest() != nullptr; }));
    answerAll(window_.workspace());
    EXPECT_EQ(places(), before);
}

TEST_F(TakingBack, TheButtonOfAHintIsNoCancel)
{
    ui::requestTask(*removeUser(), {TaskId::ShowSetting, "postgres.users"});
    EXPECT_TRUE(document().project().postgres.users.empty());
}

TEST_F(TakingBack, CancelKeepsWhatARunRecordedMeanwhile)
{
    ui::ApplyDialog *dialog = removeUser();
    document().edit("Upgrade", {}, [](Project &project) { project.postgres.version = 18; });
    dialog->reject();
    EXPECT_EQ(document().project().postgres.version, 18);
}

TEST_F(TakingBack, DiscardReturnsToTheLastDeploymentAndCanBeUndone)
{
    auto *bar = window_.findChild<ui::ChangesBar *>();
    bar->setRecord(history_.record);
    document().edit("Set", {}, [](Project &project) {
        project.postgres.parameters.insert({{"work_mem", "2GB"}, {"jit", "off"}});
        project.postgres.users.clear();
        project.hosts[0].ssh.user = "me";
    });
    const Project edited = document().project();
    press(*bar, "Discard");
    deployed_.hosts[0].ssh.user = "me";
    EXPECT_EQ(formatProject(document().project()).toStdString(), formatProject(deployed_).toStdString());
    EXPECT_FALSE(bar->isVisible());
    document().undoStack()->undo();
    EXPECT_TRUE(document().project() == edited);
}

TEST_F(TakingBack, DiscardPutsNoPlaceholderInThePlaceOfAPath)
{
    auto *bar = window_.findChild<ui::ChangesBar *>();
    const QSignalSpy refused(bar, &ui::ChangesBar::refused);
    history_.record.project.backup.s3.caFile = "local file";
    bar->setRecord(history_.record);
    press(*bar, "Discard");
    EXPECT_TRUE(document().project() == deployed_);
    EXPECT_EQ(refused.size(), 1);
}

TEST_F(TakingBack, RevertGoesThroughTheApplyDialog)
{
    ui::HistoryDialog *history = openHistory();
    auto *table = history->findChild<QTreeWidget *>();
    ASSERT_EQ(table->topLevelItemCount(), 3);
    EXPECT_EQ(table->topLevelItem(0)->child(0)->text(1), "8MB");
    EXPECT_EQ(table->topLevelItem(0)->child(0)->text(2), "1GB");
    history->findChild<QPushButton *>("revert")->click();
    EXPECT_EQ(workMem(), "8MB");
    const ui::Comparison &comparison = window_.workspace().comparison;
    ASSERT_TRUE(waitUntil([&] { return comparison.latest() != nullptr; }));
    EXPECT_EQ(comparison.latest()->inputs.origin.versions, QStringList{digestOf(settingsOf(history_.record.project))});
    shown<ui::ApplyDialog>()->reject();
    EXPECT_EQ(workMem(), "1GB");

    history = openHistory();
    table = history->findChild<QTreeWidget *>();
    table->setCurrentItem(table->topLevelItem(0));
    EXPECT_FALSE(history->findChild<QPushButton *>("revert")->isEnabled());
    table->setCurrentItem(table->topLevelItem(2));
    history->findChild<QPushButton *>("revert")->click();
    EXPECT_EQ(workMem(), "4MB");
}

} // namespace
} // namespace howdah::test::revert_test
