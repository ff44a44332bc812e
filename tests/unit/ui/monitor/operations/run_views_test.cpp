// From the preview of an operation to its run in the Operations panel.

#include "core/run/journal/journal.h"
#include "core/run/journal/journal_folder.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "ui/monitor/backups/backup_dialog.h"
#include "ui/monitor/backups/restore_test_dialog.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/operations/config_dialog.h"
#include "ui/monitor/operations/failover_dialog.h"
#include "ui/monitor/operations/operation_dialog.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/monitor/restore/restore_dialog.h"
#include "ui/monitor/topology/topology_view.h"
#include "ui/run/failure_card.h"
#include "ui/run/host_log.h"
#include "ui/run/log_area.h"
#include "ui/run/operations_panel.h"
#include "ui/run/past_run.h"
#include "ui/theme/fonts.h"
#include "ui/wizard/review/item_view.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>

namespace howdah::test::run_views_test {
namespace {

class RunViews : public testing::Test {
protected:
    RunViews()
    {
        page_.resize(1366, 620); // what a laptop's screen leaves
        page_.show();
    }
    [[nodiscard]] const QWidget &front() const
    {
        return dialog_ && dialog_->isVisible() ? static_cast<const QWidget &>(*dialog_) : page_;
    }
    template <typename Dialog, typename... Arguments> Dialog &open(Arguments... arguments)
    {
        auto *made = new Dialog(*cluster_.workspace, arguments...);
        dialog_.reset(made);
        made->setAttribute(Qt::WA_DeleteOnClose, false);
        made->open();
        made->replan();
        return *made;
    }
    [[nodiscard]] QPushButton *button(const QString &text) const
    {
        for (QPushButton *found : front().findChildren<QPushButton *>()) {
            if (found->text().remove('&') == text && found->isVisible())
                return found;
        }
        return nullptr;
    }
    void press(const QString &text) const
    {
        QPushButton *found = button(text);
        ASSERT_NE(found, nullptr) << text.toStdString();
        found->click();
    }
    void run(const QString &text) const
    {
        press(text);
        EXPECT_TRUE(waitUntil([&] { return !cluster_.workspace->isBusy(); }));
        settle();
    }
    [[nodiscard]] bool says(const QString &text) const
    {
        return std::ranges::any_of(front().findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    [[nodiscard]] ui::LogArea &logs() const { return *page_.findChild<ui::LogArea *>(); }
    [[nodiscard]] QString logOf(const QString &host) const
    {
        QString text;
        const ui::LogBuffer &buffer = logs().log(host)->view()->buffer();
        for (qint64 line = buffer.firstLine(); line < buffer.endLine(); ++line)
            text += buffer.at(line).text + '\n';
        return text;
    }
    /// "host: title" and the full script of every entry of the preview, from top to bottom.
    [[nodiscard]] QStringList preview() const
    {
        press("Show commands…");
        const auto *plan = dialog_->findChild<ui::PlanDialog *>();
        auto *steps = plan->findChild<QTreeView *>();
        for (QAbstractButton *found : plan->findChildren<QAbstractButton *>()) {
            if (found->text() == "Full script")
                found->setChecked(true);
        }
        QStringList entries;
        for (QModelIndex at = steps->model()->index(0, 0); at.isValid(); at = steps->indexBelow(at)) {
            steps->setCurrentIndex(at);
            if (at.parent().isValid())
                entries << at.parent().data().toString() + ": " + at.data().toString() + '\n'
                               + plan->findChild<ui::ItemView *>()->view()->plainText();
        }
        return entries;
    }
    void failTheBackup() const
    {
        cluster_.host("pg1").expect({.contains = "repo-ls"});
        cluster_.host("pg1").expect({.contains = "systemctl start", .out = "backup command begin\n", .status = 1});
        cluster_.host("pg1").expect(
            {.contains = "journalctl",
             .out = "ERROR: [082]: WAL segment 0000000700000001 was not archived before the 60000ms timeout\n"});
    }

    ScriptedCluster cluster_;
    ui::MonitorPage page_{*cluster_.workspace};
    std::unique_ptr<QDialog> dialog_;
};

TEST_F(RunViews, ThePreviewOfARollingRestartIsInRunOrderAndHasTheWaits)
{
    open<ui::OperationDialog>(RollingRestart{RollingRestart::Of::All}, "Restart");
    const QStringList entries = preview();
    ASSERT_EQ(entries.size(), 3);
    EXPECT_TRUE(entries[0].startsWith("pg2: "));
    EXPECT_TRUE(entries[2].startsWith("pg1: "));
    EXPECT_TRUE(entries[2].contains("POST /restart"));
    EXPECT_TRUE(entries[2].contains("wait until the cluster has a leader"));
    EXPECT_TRUE(entries[2].contains("wait until the cluster status confirms the change"));
    EXPECT_FALSE(entries.join(' ').contains(QByteArray("patroni:sample").toBase64()));
}

TEST_F(RunViews, ThePreviewOfABackupHasTheWholeScript)
{
    open<ui::BackupDialog>();
    const QString text = preview().join('\n');
    EXPECT_TRUE(text.contains("# systemctl start pgbackrest_prod@full.service"));
    EXPECT_TRUE(text.contains("exec-condition"));
}

TEST_F(RunViews, ThePreviewOfARestoreTestStartsItsUnitOnAReplica)
{
    open<ui::RestoreTestDialog>();
    const QStringList entries = preview().filter("# systemctl start restore_test_prod@manual.service");
    ASSERT_EQ(entries.size(), 1);
    EXPECT_FALSE(entries[0].startsWith("pg1: "));
}

TEST_F(RunViews, ThePreviewOfARestoreHasTheUndoCommands)
{
    open<ui::RestoreDialog>().choose(ui::RestoreDialog::Choice::Cluster);
    const QStringList entries = preview();
    const QStringList stops = entries.filter("pg1: Stop Patroni");
    ASSERT_EQ(stops.size(), 1);
    const QString undo = entries.value(entries.indexOf(stops[0]) + 1);
    EXPECT_TRUE(undo.startsWith("pg1: If the run fails"));
    EXPECT_TRUE(undo.contains("systemctl start"));
}

TEST_F(RunViews, AFailedBackupShowsItsLogsItsCauseAndItsRunLog)
{
    failTheBackup();
    open<ui::BackupDialog>();
    run("Back up");
    EXPECT_FALSE(dialog_->isVisible());
    EXPECT_TRUE(logOf("pg1").contains("backup command begin"));
    EXPECT_EQ(logs().log("pg2"), nullptr) << "it has no step";

    const auto *card = page_.findChild<ui::FailureCard *>();
    ASSERT_TRUE(card->isVisible());
    EXPECT_EQ(card->failures().front().number, 2);
    EXPECT_TRUE(says("[082]"));
    EXPECT_EQ(button("Resume after the fix"), nullptr);
    EXPECT_EQ(button("Retry step 2"), nullptr);

    press("Show in log");
    EXPECT_TRUE(logs().isVisible());
    EXPECT_TRUE(button("Open run log")->isEnabled());
    EXPECT_FALSE(
        readJournal(page_.operations().view()->run()->end().value().runLog).value_or(Journal()).events.empty());

    const RunLogFile file = runLogsOf(journalFolder(), cluster_.workspace->monitor.project().cluster).back();
    EXPECT_EQ(ui::titleOf(file, ui::eventOf(file, cluster_.workspace->monitor.log().entries())),
              page_.operations().view()->run()->title());
}

TEST_F(RunViews, ARestoreThatWasPlannedFromTheMonitorRunsAndNamesTheStepThatFailed)
{
    cluster_.host("pg1").expect({.contains = "pg_switch_wal", .err = "FATAL: no archive\n", .status = 1});
    open<ui::RestoreDialog>();
    run("Restore");
    EXPECT_TRUE(says("FATAL: no archive"));
    EXPECT_TRUE(logOf("pg1").contains("FATAL: no archive"));
    EXPECT_TRUE(logOf("pg2").contains("skipped: it depends on"));
    EXPECT_TRUE(cluster_.workspace->monitor.log().entries().back().isRestore);
}

TEST_F(RunViews, StopCancelsARestore)
{
    const auto isArchiving = std::make_shared<std::atomic_bool>(false);
    const auto archives = [isArchiving](const Command &command) {
        const bool matches = command.display().contains("pg_switch_wal");
        if (matches)
            *isArchiving = true;
        return matches;
    };
    cluster_.host("pg1").expect({.matches = archives, .delay = std::chrono::seconds(100)});
    open<ui::RestoreDialog>();
    EXPECT_EQ(button("Stop"), nullptr);
    press("Restore");
    ASSERT_TRUE(waitUntil([&] { return isArchiving->load(); }));
    press("Stop…");
    run("Stop");
    EXPECT_EQ(button("Stop…"), nullptr);
    EXPECT_FALSE(logOf("pg1").contains("pgbackrest"));
}

TEST_F(RunViews, AFailoverFollowsTheLeaderUntilItStarts)
{
    const std::vector<HostSample> healthy = cluster_.sample.samples();
    LiveSample leaderless = cluster_.sample;
    leaderless.noLeader();
    ui::ClusterMonitor &monitor = cluster_.workspace->monitor;
    monitor.replay(leaderless.project, leaderless.samples());
    open<ui::FailoverDialog>(QStringLiteral("pg2"));
    EXPECT_TRUE(says("The cluster has no leader"));
    monitor.replay(leaderless.project, healthy);
    EXPECT_FALSE(says("The cluster has no leader")) << "the leader came back";
    monitor.replay(leaderless.project, leaderless.samples());

    settle();
    const QRect field = dialog_->findChild<QLineEdit *>("confirm")->geometry();
    for (QCheckBox *box : dialog_->findChildren<QCheckBox *>()) {
        if (box->text().contains("shut down or isolated"))
            box->click();
    }
    settle();
    EXPECT_EQ(dialog_->findChild<QLineEdit *>("confirm")->geometry(), field);
    dialog_->findChild<QLineEdit *>("confirm")->setText("prod");
    run("Fail over to pg2"); // refused, because the hosts report a leader
    EXPECT_EQ(page_.operations().view()->run()->end().value().error.value().code, "leader-healthy");
}

TEST_F(RunViews, ARunOutlivesItsDialogAndThePanel)
{
    cluster_.host("pg2").expect({.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled"});
    open<ui::OperationDialog>(Reload{"pg2"}, "Reload");
    press("Reload");
    dialog_.reset();
    page_.operations().hide();
    ASSERT_TRUE(waitUntil([&] { return !cluster_.workspace->isBusy(); }));
    page_.operations().open();
    EXPECT_TRUE(page_.operations().view()->run()->end().value().hasSucceeded());
    EXPECT_TRUE(logOf("pg2").contains("POST /reload"));
}

TEST_F(RunViews, OnALaptopTheTopologyStaysVisibleAndALogHasTwelveLines)
{
    failTheBackup();
    open<ui::BackupDialog>();
    run("Back up");
    const auto *graph = page_.findChild<ui::TopologyView *>();
    EXPECT_TRUE(graph->isVisible());
    EXPECT_GE(graph->height(), 170);
    press("Show logs");
    settle();
    EXPECT_GE(logs().log("pg1")->view()->viewport()->height(), 12 * QFontMetrics(ui::codeFont()).height());
    EXPECT_EQ(page_.height(), 620);
}

TEST_F(RunViews, OnALaptopTheSqlOfAResultIsVisibleWithoutScrolling)
{
    ui::RunEnd end;
    end.summary = "recovered table public.customers of database shop as public.customers";
    end.details = QStringList{
        "Rows: 5000",
        "The table is as it was just before the DROP that transaction 1302 committed at 2026-09-25 06:24:37 UTC.",
        "These objects depended on the table, and were not recovered: table constraint invoices_customer_fkey on "
        "public.invoices, view public.big."};
    end.add({"To create table constraint invoices_customer_fkey on public.invoices again, run:",
             "ALTER TABLE public.invoices ADD CONSTRAINT invoices_customer_fkey FOREIGN KEY (customer) REFERENCES "
             "public.customers(id);"});
    end.add({"To create view public.big again, run:",
             "BEGIN;\nCREATE VIEW public.big AS\n SELECT id,\n    name\n   FROM public.customers\n  WHERE (id > "
             "100);\nALTER VIEW public.big OWNER TO app;\nCOMMIT;"});
    auto run = std::make_unique<ui::Run>();
    run->replay(std::make_shared<ui::ComparedPlan>(), {}, end);
    cluster_.workspace->operations.add(std::move(run));
    page_.operations().open();
    page_.operations().findChild<QComboBox *>()->setCurrentIndex(0);
    settle();
    const auto *code = page_.operations().findChild<QPlainTextEdit *>();
    ASSERT_NE(code, nullptr);
    EXPECT_EQ(code->visibleRegion().boundingRect(), code->rect());
    EXPECT_EQ(code->verticalScrollBar()->maximum(), 0);
}

TEST_F(RunViews, ARunOfAnEarlierSessionIsReadFromItsRunLog)
{
    const QString path =
        newJournalPath(journalFolder(), "prod", QDateTime::currentDateTimeUtc().addYears(1), "switchover");
    {
        JournalWriter log = JournalWriter::open(path).value();
        log.write({1000, RunStarted{3, 1}});
        log.write({1001, StepStarted{"gone/ask", "gone", "Ask Patroni"}});
        log.write({1002, StepLog{"gone/ask", "gone", LogLevel::Output, "the last words"}});
    }
    page_.operations().open();
    const bool isShown = waitUntil([&] {
        page_.operations().findChild<QComboBox *>()->setCurrentIndex(0);
        return logs().log("gone") != nullptr;
    });
    QFile::remove(path);
    ASSERT_TRUE(isShown);
    EXPECT_TRUE(logOf("gone").contains("the last words"));
    EXPECT_TRUE(says("0 of 3"));
    EXPECT_FALSE(page_.operations().view()->run()->end().value().hasSucceeded());
    EXPECT_EQ(button("Stop…"), nullptr);
}

TEST_F(RunViews, TheProgressBarFollowsATransfer)
{
    ui::Run restore;
    restore.replay(std::make_shared<ui::ComparedPlan>(), {}, {});
    ui::RunView view(*cluster_.workspace);
    view.setRun(&restore);
    const auto report = [&](const std::optional<TransferProgress> &progress) {
        Q_EMIT restore.events({{0, StepLog{"restore", "pg1", LogLevel::Wait, "text", progress}}});
    };
    const auto *bar = view.findChild<QProgressBar *>(QString(), Qt::FindDirectChildrenOnly);
    report(TransferProgress{qint64{5} << 30, qint64{20} << 30});
    EXPECT_FALSE(bar->isHidden());
    EXPECT_EQ(bar->value(), 25);
    report(std::nullopt);
    EXPECT_TRUE(bar->isHidden());
}

TEST_F(RunViews, AConfigurationChangeIsSavedInTheProjectAfterItsDialogIsGone)
{
    cluster_.host("pg1").expect({.contains = "8008", .answer = [this](const Command &) {
                                     for (const char *member : {"pg1", "pg2", "pg3"})
                                         cluster_.sample.host(member).patroniConfig->insert("ttl", 45);
                                     return CommandOutput{0, "HTTP/1.0 200 OK\r\n\r\n{}", {}};
                                 }});
    const QSignalSpy saves(cluster_.workspace.get(), &ui::Workspace::saveRequested);
    for (QPlainTextEdit *text : open<ui::ConfigDialog>().findChildren<QPlainTextEdit *>()) {
        if (!text->isReadOnly())
            text->setPlainText(text->toPlainText().replace("ttl: 30", "ttl: 45"));
    }
    press("Apply");
    dialog_.reset();
    ASSERT_TRUE(waitUntil([&] { return !cluster_.workspace->isBusy(); }));
    EXPECT_EQ(cluster_.workspace->document.project().patroni.ttl, 45);
    EXPECT_EQ(saves.size(), 1);
}

} // namespace
} // namespace howdah::test::run_views_test
