#include "ui/monitor/operations/operation_run.h"

#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "ui/monitor/operations/operation_dialog.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QFormLayout>
#include <QLabel>
#include <QScrollBar>
#include <QThreadPool>

namespace howdah::test {
namespace {

class Operations : public testing::Test {
protected:
    ui::RunEnd run(const Operation &operation)
    {
        const ui::Run &run = ui::OperationRun::launch(*workspace_, operation);
        EXPECT_TRUE(waitUntil([&] { return run.end().has_value(); }));
        return run.end().value_or(ui::RunEnd());
    }
    Error failureOf(const Operation &operation) { return run(operation).error.value_or(Error()); }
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
    const ui::RunEnd end = run(Reload{"pg2"});
    EXPECT_TRUE(end.hasSucceeded());
    EXPECT_TRUE(end.details.isEmpty());
    QThreadPool::globalInstance()->waitForDone();
    EXPECT_EQ(operationsIn(workspace_->monitor.log().entries()), 1);
    EXPECT_EQ(operationsIn(history.read(QDateTime::currentDateTimeUtc().addDays(-1))), 1);
}

TEST_F(Operations, ARefusalCarriesPatronisWords)
{
    cluster_.host("pg1").expect({.contains = "CHECKPOINT"});
    cluster_.host("pg1").expect({.contains = "has flushed it"});
    cluster_.host("pg1").expect(
        {.contains = "8008", .out = "HTTP/1.0 412 Precondition Failed\r\n\r\nleader name does not match"});
    const Error end = failureOf(Switchover{"pg2"});
    EXPECT_EQ(end.kind, ErrorKind::Blocked);
    EXPECT_TRUE(end.what.contains("leader name does not match"));
}

TEST_F(Operations, AScheduledRestartSaysSo)
{
    cluster_.host("pg2").expect({.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nRestart scheduled"});
    const ui::RunEnd end = run(Restart{"pg2", false, QDateTime::currentDateTimeUtc().addDays(1)});
    EXPECT_TRUE(end.hasSucceeded());
    EXPECT_EQ(end.summary, "Scheduled");
}

TEST_F(Operations, WhatMakesNoSenseIsRefusedAndListedAmongTheEvents)
{
    EXPECT_EQ(failureOf(Switchover{"pg1"}).kind, ErrorKind::Blocked);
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
    const Error end = failureOf(Restart{"pg2"});
    EXPECT_EQ(end.kind, ErrorKind::Blocked);
    EXPECT_TRUE(end.what.contains("pg2 has become the leader")) << end.what.toStdString();
}

TEST_F(Operations, AHostThatAnotherHasIsToldAndNothingIsAsked)
{
    cluster_.lockAnswer = "busy\nf00\n4711\n4700\n2026-11-23T05:17:06Z\ndeploys cluster prod\nanna\nlaptop\nx\n99\n";
    const Error end = failureOf(Reload{"pg2"});
    EXPECT_EQ(end.kind, ErrorKind::Blocked);
    EXPECT_TRUE(end.what.contains(
        "has been locked by another run since 2026-11-23T05:17:06Z: anna@laptop deploys cluster prod"))
        << end.what.toStdString();
}

TEST_F(Operations, NobodyToConnectToIsSaidWithItsReason)
{
    cluster_.host("pg2").connectFailsOnce(Error{ErrorKind::Connect, "pg2: no route to host", {}, {}});
    const Error end = failureOf(Reload{"pg2"});
    EXPECT_EQ(end.kind, ErrorKind::Connect);
    EXPECT_EQ(end.what, "pg2: no route to host");
}

TEST_F(Operations, AnotherOperationMakesAReinitializationStopWaitingAndTheMonitorConfirmsIt)
{
    cluster_.host("pg3").expect({.matches = [](const Command &) { return true; }});
    const ui::Run &run = ui::OperationRun::launch(*workspace_, Reinitialize{"pg3"});
    ui::OperationRun::stopWaitingInAll(*workspace_);
    ASSERT_TRUE(waitUntil([&] { return run.end().has_value(); }));
    EXPECT_EQ(run.end().value().error.value().kind, ErrorKind::NotConverged);

    cluster_.sample.host("pg3").patroni->insert("postmaster_start_time", "2026-12-01 08:00:00.100000+00:00");
    workspace_->monitor.replay(cluster_.sample.project, cluster_.sample.samples());
    EXPECT_TRUE(run.end().value().hasSucceeded());
}

class WordyDialog final : public ui::OperationDialog {
public:
    explicit WordyDialog(ui::Workspace &workspace) : OperationDialog(workspace, Reload{"pg2"}, "Reload")
    {
        setAttribute(Qt::WA_DeleteOnClose, false);
        inputs()->addRow(words_);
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

} // namespace
} // namespace howdah::test
