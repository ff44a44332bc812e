#include "ui/monitor/operations/operation_run.h"

#include "tests/support/fake_transport.h"
#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/monitor/operations/operation_dialog.h"
#include "ui/monitor/operations/operation_progress.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <gtest/gtest.h>

#include <QDialog>
#include <QLabel>
#include <QPointer>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QVBoxLayout>

namespace howdah::test {
namespace {

using Kind = ui::OperationEnd::Kind;

/// A cluster whose hosts answer the fact script with nothing, and Patroni's calls as the test wants.
class Operations : public testing::Test {
protected:
    Operations()
    {
        for (const Host &host : project_.hosts)
            hosts_.push_back(std::make_shared<FakeHost>(host.name, FakeHost::Order::Any));
        ui::Access access;
        access.connect = fakeTransportFactory(hosts_);
        workspace_ = std::make_unique<ui::Workspace>(access);
        furnish(*workspace_, project_);
        LiveSample sample(project_);
        workspace_->monitor.replay(project_, sample.samples());
        for (const auto &host : hosts_) {
            host->expect({.display = "take the host for this run", .out = "taken\n", .repeats = true});
            host->expect({.matches = [](const Command &command) { return !command.display().contains("8008"); },
                          .repeats = true});
        }
    }
    ui::OperationEnd run(const Operation &operation)
    {
        ui::OperationRun run(*workspace_);
        QSignalSpy spy(&run, &ui::OperationRun::noted);
        run.start(operation);
        EXPECT_TRUE(waitUntil([&] { return run.end().has_value(); }));
        for (const QList<QVariant> &note : spy)
            notes_ << note.at(1).toString();
        return run.end().value_or(ui::OperationEnd{});
    }

    Project project_ = sampleProject();
    std::vector<std::shared_ptr<FakeHost>> hosts_;
    std::unique_ptr<ui::Workspace> workspace_;
    QStringList notes_;
};

TEST_F(Operations, ADoneReloadSaysSo)
{
    hosts_[1]->expect({.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled"});
    EXPECT_EQ(run(Reload{"pg2"}).kind, Kind::Done);
    EXPECT_TRUE(notes_.join('\n').contains("asking pg2"));
}

TEST_F(Operations, ARefusalCarriesPatronisWords)
{
    hosts_[0]->expect(
        {.contains = "8008", .out = "HTTP/1.0 412 Precondition Failed\r\n\r\nleader name does not match"});
    const ui::OperationEnd end = run(Switchover{"pg2"});
    EXPECT_EQ(end.kind, Kind::Refused);
    EXPECT_TRUE(end.text.contains("leader name does not match"));
}

TEST_F(Operations, WhatMakesNoSenseIsNotAsked)
{
    EXPECT_EQ(run(Switchover{"pg1"}).kind, Kind::Failed);
}

TEST_F(Operations, AHostThatAnotherHasIsToldAndNothingIsAsked)
{
    hosts_[2]->connectFailsOnce(Error{ErrorKind::Connect, "pg3: no route to host", {}, {}});
    auto taken = std::make_shared<FakeHost>("pg1", FakeHost::Order::Any);
    taken->expect({.display = "take the host for this run",
                   .out = "busy\nf00\n4711\n4700\n2026-11-23T05:17:06Z\ndeploys cluster prod\nanna\nlaptop\nx\n99\n",
                   .repeats = true});
    taken->expect({.display = "give the host back", .repeats = true});
    hosts_[0] = taken;
    ui::Access access;
    access.connect = fakeTransportFactory(hosts_);
    workspace_ = std::make_unique<ui::Workspace>(access);
    furnish(*workspace_, project_);
    LiveSample sample(project_);
    workspace_->monitor.replay(project_, sample.samples());
    const ui::OperationEnd end = run(Reload{"pg2"});
    EXPECT_EQ(end.kind, Kind::Failed);
    EXPECT_TRUE(end.text.startsWith("pg1 is taken: anna@laptop deploys cluster prod there since 2026-11-23T05:17:06Z"))
        << end.text.toStdString();
}

TEST_F(Operations, NobodyToConnectToIsSaidWithItsReason)
{
    hosts_[1]->connectFailsOnce(Error{ErrorKind::Connect, "pg2: no route to host", {}, {}});
    const ui::OperationEnd end = run(Reload{"pg2"});
    EXPECT_EQ(end.kind, Kind::Failed);
    EXPECT_EQ(end.text, "pg2: no route to host");
}

TEST_F(Operations, GoesOnWhenItsDialogIsClosed)
{
    hosts_[1]->expect({.contains = "8008",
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

TEST_F(Operations, ABackupThatFailsShowsTheEvidence)
{
    auto failing = std::make_shared<FakeHost>("pg1", FakeHost::Order::Listed);
    failing->expect({.contains = "repo-ls"});
    failing->expect({.display = "systemctl start pgbackrest_prod@full.service", .status = 1});
    failing->expect({.contains = "journalctl", .out = "ERROR: [082]: WAL segment was not archived"});
    ui::Access access;
    access.connect = fakeTransportFactory({failing});
    ui::Workspace workspace(access);
    furnish(workspace, project_);
    LiveSample sample(project_);
    workspace.monitor.replay(project_, sample.samples());
    ui::OperationRun run(workspace);
    run.backUp("full");
    EXPECT_TRUE(waitUntil([&] { return run.end().has_value(); }));
    EXPECT_EQ(run.end()->kind, Kind::Failed);
    EXPECT_TRUE(run.end()->evidence.contains("082"));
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
        progress_.setTitle("Restore cluster prod");
        progress_.show();
    }
    void note(int from, int to)
    {
        for (int line = from; line <= to; ++line)
            Q_EMIT run_.noted(line, QStringLiteral("line %1").arg(line));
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

TEST_F(Progress, StaysWhereItsReaderWentUntilTheEndComes)
{
    note(1, 80);
    progress_.findChild<QScrollArea *>()->verticalScrollBar()->triggerAction(QScrollBar::SliderToMinimum);
    note(81, 82);
    EXPECT_TRUE(shows("line 1"));

    hosts_[1]->connectFailsOnce(
        Error{ErrorKind::Connect, "pg2: no route to host", QStringLiteral("a long hint\n").repeated(60), {}});
    run_.start(Reload{"pg2"});
    EXPECT_TRUE(waitUntil([&] { return shows("pg2: no route to host"); }));
    EXPECT_LT(progress_.height(), 500);
}

} // namespace
} // namespace howdah::test
