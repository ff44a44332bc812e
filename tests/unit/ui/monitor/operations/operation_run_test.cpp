#include "ui/monitor/operations/operation_run.h"

#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "ui/monitor/operations/operation_dialog.h"
#include "ui/monitor/operations/operation_progress.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <gtest/gtest.h>

#include <QDialog>
#include <QFile>
#include <QLabel>
#include <QPointer>
#include <QScrollArea>
#include <QScrollBar>
#include <QThreadPool>
#include <QVBoxLayout>

namespace howdah::test {
namespace {

using Kind = ui::OperationEnd::Kind;

class Operations : public testing::Test {
protected:
    ui::OperationEnd run(const Operation &operation)
    {
        ui::OperationRun run(*workspace_);
        run.start(operation);
        EXPECT_TRUE(waitUntil([&] { return run.end().has_value(); }));
        return run.end().value_or(ui::OperationEnd{});
    }
    [[nodiscard]] static qsizetype operationsIn(const std::vector<JournalEntry> &entries)
    {
        return std::ranges::count(entries, JournalEntry::Kind::Asked, &JournalEntry::kind);
    }

    ScriptedCluster cluster_;
    ui::Workspace *workspace_ = cluster_.workspace.get();
};

TEST_F(Operations, ADoneReloadSaysSoAndIsRecordedOnce)
{
    const ClusterJournal history = ClusterJournal::of(cluster_.sample.project.id);
    QFile::remove(history.file());
    workspace_->monitor.log().open(history);
    QThreadPool::globalInstance()->waitForDone();
    cluster_.host("pg2").expect({.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled"});
    const ui::OperationEnd end = run(Reload{"pg2"});
    EXPECT_EQ(end.kind, Kind::Done);
    EXPECT_EQ(end.hint, "reload scheduled");
    QThreadPool::globalInstance()->waitForDone();
    EXPECT_EQ(operationsIn(workspace_->monitor.log().entries()), 1);
    EXPECT_EQ(operationsIn(history.read(QDateTime::currentDateTimeUtc().addDays(-1))), 1);
}

TEST_F(Operations, ARefusalCarriesPatronisWords)
{
    cluster_.host("pg1").expect({.contains = "CHECKPOINT"});
    cluster_.host("pg1").expect(
        {.contains = "8008", .out = "HTTP/1.0 412 Precondition Failed\r\n\r\nleader name does not match"});
    const ui::OperationEnd end = run(Switchover{"pg2"});
    EXPECT_EQ(end.kind, Kind::Refused);
    EXPECT_TRUE(end.text.contains("leader name does not match"));
}

TEST_F(Operations, AScheduledRestartSaysSo)
{
    cluster_.host("pg2").expect({.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nRestart scheduled"});
    const ui::OperationEnd end = run(Restart{"pg2", false, QDateTime::currentDateTimeUtc().addDays(1)});
    EXPECT_EQ(end.kind, Kind::Scheduled);
    EXPECT_EQ(end.text, "Scheduled");
}

TEST_F(Operations, WhatMakesNoSenseIsRefusedAndListedAmongTheEvents)
{
    EXPECT_EQ(run(Switchover{"pg1"}).kind, Kind::Refused);
    EXPECT_EQ(cluster_.host("pg1").connects(), 0);
    EXPECT_EQ(operationsIn(workspace_->monitor.log().entries()), 1);
}

TEST_F(Operations, AMemberThatBecameTheLeaderAfterThePreviewIsNotRestarted)
{
    cluster_.sample.member("pg1").insert("role", "replica");
    cluster_.sample.host("pg1").patroni->insert("role", "replica");
    cluster_.sample.member("pg2").insert("role", "leader");
    cluster_.sample.member("pg2").insert("state", "running");
    cluster_.sample.host("pg2").patroni->insert("role", "primary");
    const ui::OperationEnd end = run(Restart{"pg2"});
    EXPECT_EQ(end.kind, Kind::Refused);
    EXPECT_TRUE(end.text.contains("pg2 has become the leader")) << end.text.toStdString();
}

TEST_F(Operations, AHostThatAnotherHasIsToldAndNothingIsAsked)
{
    cluster_.lockAnswer = "busy\nf00\n4711\n4700\n2026-11-23T05:17:06Z\ndeploys cluster prod\nanna\nlaptop\nx\n99\n";
    const ui::OperationEnd end = run(Reload{"pg2"});
    EXPECT_EQ(end.kind, Kind::Refused);
    EXPECT_TRUE(end.text.contains(
        "has been locked by another run since 2026-11-23T05:17:06Z: anna@laptop deploys cluster prod"))
        << end.text.toStdString();
}

TEST_F(Operations, NobodyToConnectToIsSaidWithItsReason)
{
    cluster_.host("pg2").connectFailsOnce(Error{ErrorKind::Connect, "pg2: no route to host", {}, {}});
    const ui::OperationEnd end = run(Reload{"pg2"});
    EXPECT_EQ(end.kind, Kind::Failed);
    EXPECT_EQ(end.text, "pg2: no route to host");
}

TEST_F(Operations, ClosingAReinitializationStopsWaitingAndTheMonitorConfirmsIt)
{
    cluster_.host("pg3").expect({.matches = [](const Command &) { return true; }});
    QDialog *dialog = new QDialog; // deletes itself
    ui::OperationRun run(*workspace_);
    run.start(Reinitialize{"pg3"});
    run.closeFor(*dialog);
    ASSERT_TRUE(waitUntil([&] { return run.end().has_value(); }));
    EXPECT_EQ(run.end()->kind, Kind::Unconfirmed);

    cluster_.sample.host("pg3").patroni->insert("postmaster_start_time", "2026-12-01 08:00:00.100000+00:00");
    workspace_->monitor.replay(cluster_.sample.project, cluster_.sample.samples());
    EXPECT_EQ(run.end()->kind, Kind::Done);
}

TEST_F(Operations, GoesOnWhenItsDialogIsClosed)
{
    cluster_.host("pg2").expect({.contains = "8008",
                                 .out = "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled",
                                 .delay = std::chrono::milliseconds(200)});
    const QPointer<QDialog> dialog = new QDialog;
    auto *run = new ui::OperationRun(*workspace_, dialog);
    std::optional<ui::OperationEnd> end;
    QObject::connect(run, &ui::OperationRun::endChanged, run, [&] { end = run->end(); });
    dialog->show();
    run->start(Reload{"pg2"});
    run->closeFor(*dialog);
    EXPECT_FALSE(dialog->isVisible());
    ASSERT_TRUE(waitUntil([&] { return dialog.isNull(); }));
    ASSERT_TRUE(end);
    EXPECT_EQ(end->kind, Kind::Done);
}

class WordyDialog final : public ui::OperationDialog {
public:
    explicit WordyDialog(ui::Workspace &workspace) : OperationDialog(workspace, Reload{"pg2"}, "Reload")
    {
        setAttribute(Qt::WA_DeleteOnClose, false);
        above()->addWidget(words_);
    }
    void say(const QString &words)
    {
        words_->setText(words);
        settle();
    }
    void say(int lines) { say(QStringLiteral("a line\n").repeated(lines)); }
    [[nodiscard]] bool scrolls() const
    {
        const auto bars = findChildren<QScrollBar *>();
        return std::any_of(bars.begin(), bars.end(), [](const QScrollBar *bar) { return bar->isVisible(); });
    }

private:
    QLabel *words_ = ui::textLabel();
};

TEST_F(Operations, TheirDialogGrowsWithItsForecastAsFarAsTheScreenAllows)
{
    WordyDialog dialog(*workspace_);
    dialog.show();
    const int small = dialog.height();
    dialog.say(12);
    EXPECT_GT(dialog.height(), small);
    EXPECT_FALSE(dialog.scrolls());
    dialog.say(200);
    EXPECT_EQ(dialog.height(), ui::screenRoom(dialog).height());
    EXPECT_TRUE(dialog.scrolls());
}

TEST_F(Operations, TheirDialogDoesNotScrollForALineThatJustFits)
{
    // One of these ends where a scroll bar would stand.
    for (int letters = 60; letters < 110; ++letters) {
        WordyDialog dialog(*workspace_);
        dialog.say(QStringLiteral("i ").repeated(letters));
        dialog.show();
        settle();
        EXPECT_FALSE(dialog.scrolls()) << letters;
    }
}

/// The progress alone, in a window as small as the smallest dialog.
class Progress : public Operations {
protected:
    Progress()
    {
        progress_.resize(560, 120);
        progress_.begin("Restore cluster prod", ui::OperationProgress::Logs::Folded);
        progress_.show();
    }
    void note(int from, int to)
    {
        for (int line = from; line <= to; ++line)
            Q_EMIT run_.noted(QStringLiteral("line %1").arg(line));
        settle();
    }
    [[nodiscard]] bool shows(const QString &text) const
    {
        const auto labels = progress_.findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [&](const QLabel *label) {
            return label->text() == text && label->visibleRegion().boundingRect() == label->rect();
        });
    }

    ui::OperationRun run_{*workspace_};
    ui::OperationProgress progress_{run_};
};

TEST_F(Progress, GrowsWithItsFirstLinesAndNeverBeyondALaptopsScreen)
{
    note(1, 8);
    EXPECT_TRUE(shows("line 1"));
    EXPECT_TRUE(shows("line 8"));
    note(9, 80);
    EXPECT_LT(progress_.height(), 500) << "its dialog has buttons, and may ask a question";
    EXPECT_TRUE(shows("line 80"));
}

TEST_F(Progress, AWaitTakesOneRowHoweverOftenItIsReported)
{
    for (const char *report : {"copying (10 s)", "copying (20 s)"})
        Q_EMIT run_.eventsArrived({{0, StepLog{"pg1/backup", "pg1", LogLevel::Wait, report}}});
    settle();
    EXPECT_TRUE(shows("copying (20 s)"));
    EXPECT_FALSE(shows("copying (10 s)"));
}

TEST_F(Progress, StaysWhereItsReaderWentUntilTheEndComes)
{
    note(1, 80);
    progress_.findChild<QScrollArea *>()->verticalScrollBar()->triggerAction(QScrollBar::SliderToMinimum);
    note(81, 82);
    EXPECT_TRUE(shows("line 1"));

    cluster_.host("pg2").connectFailsOnce(
        Error{ErrorKind::Connect, "pg2: no route to host", QStringLiteral("a long hint\n").repeated(60), {}});
    run_.start(Reload{"pg2"});
    EXPECT_TRUE(waitUntil([&] { return shows("pg2: no route to host"); }));
    EXPECT_LT(progress_.height(), 500);
}

} // namespace
} // namespace howdah::test
