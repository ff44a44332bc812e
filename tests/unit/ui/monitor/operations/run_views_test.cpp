// The views that the dialogs share with Deploy: the preview, the per-host logs, the diagnosis of a failure, and the run log.

#include "core/run/journal/journal.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "ui/monitor/backups/backup_dialog.h"
#include "ui/monitor/backups/restore_test_dialog.h"
#include "ui/monitor/operations/danger_head.h"
#include "ui/monitor/operations/failover_dialog.h"
#include "ui/monitor/operations/operation_dialog.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/monitor/restore/restore_dialog.h"
#include "ui/run/failure_card.h"
#include "ui/run/host_log.h"
#include "ui/run/log_area.h"
#include "ui/widgets/forms/type_to_confirm.h"
#include "ui/widgets/text.h"
#include "ui/wizard/review/item_view.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>
#include <QThread>
#include <QTreeView>

namespace howdah::test::run_views_test {
namespace {

class RunViews : public testing::Test {
protected:
    template <typename Dialog, typename... Arguments> Dialog &open(Arguments... arguments)
    {
        auto *made = new Dialog(*cluster_.workspace, arguments...);
        dialog_.reset(made);
        made->setAttribute(Qt::WA_DeleteOnClose, false);
        made->open();
        return *made;
    }
    [[nodiscard]] QPushButton *button(const QString &text) const
    {
        for (QPushButton *found : dialog_->findChildren<QPushButton *>()) {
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
        return std::ranges::any_of(dialog_->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    [[nodiscard]] ui::LogArea &logs() const { return *dialog_->findChild<ui::LogArea *>(); }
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
    open<ui::RestoreDialog>(false).choose(ui::RestoreDialog::Choice::Cluster);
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
    EXPECT_TRUE(logs().isVisible());
    EXPECT_TRUE(logOf("pg1").contains("backup command begin"));
    EXPECT_EQ(logs().log("pg2"), nullptr) << "it has no step";

    const auto *card = dialog_->findChild<ui::FailureCard *>();
    ASSERT_TRUE(card->isVisible());
    EXPECT_EQ(card->failures().front().number, 2);
    EXPECT_TRUE(says("[082]"));
    EXPECT_EQ(button("Resume after the fix"), nullptr);
    EXPECT_EQ(button("Retry step 2"), nullptr);

    EXPECT_NE(button("Open run log"), nullptr);
    const auto labels = dialog_->findChildren<ui::ElidedLabel *>();
    const auto path = std::ranges::find_if(labels, [](const auto *label) { return label->text().startsWith('/'); });
    ASSERT_NE(path, labels.end());
    EXPECT_FALSE(readJournal((*path)->text()).value_or(Journal()).events.empty());
}

TEST_F(RunViews, EnterInTheLogSearchKeepsTheDialogOpen)
{
    failTheBackup();
    open<ui::BackupDialog>();
    run("Back up");
    button("Close")->setDefault(true);
    QTest::keyClick(logs().findChild<QLineEdit *>(), Qt::Key_Return);
    EXPECT_TRUE(dialog_->isVisible());
}

TEST_F(RunViews, ARestoreThatWasPlannedFromTheMonitorRunsAndNamesTheStepThatFailed)
{
    cluster_.host("pg1").expect({.contains = "pg_switch_wal", .err = "FATAL: no archive\n", .status = 1});
    open<ui::RestoreDialog>(false).look();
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
    open<ui::RestoreDialog>(false).look();
    EXPECT_EQ(button("Stop"), nullptr);
    press("Restore");
    ASSERT_TRUE(waitUntil([&] { return isArchiving->load(); }));
    run("Stop");
    EXPECT_EQ(button("Stopping…"), nullptr);
    EXPECT_NE(button("Check again"), nullptr);
    EXPECT_FALSE(logOf("pg1").contains("pgbackrest"));
}

TEST_F(RunViews, TheResultAndTheClockShowTheSameTime)
{
    cluster_.host("pg2").expect({.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled"});
    const ui::OperationRun &reload = open<ui::OperationDialog>(Reload{"pg2"}, "Reload").run();
    press("Reload");
    QThread::msleep(300); // a busy window receives the result later than the workflow reports it
    ASSERT_TRUE(waitUntil([&] { return reload.end().has_value(); }));
    settle();
    const QString time = ui::durationText(reload.elapsed());
    EXPECT_TRUE(says("Done after " + time));
    EXPECT_TRUE(std::ranges::any_of(dialog_->findChildren<QLabel *>(),
                                    [&](const QLabel *label) { return label->text() == time; }));
}

TEST_F(RunViews, TheNoLeaderBannerGoesWhenTheFailoverStarts)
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

    for (QCheckBox *box : dialog_->findChildren<QCheckBox *>()) {
        if (box->text().contains("shut down or isolated"))
            box->click();
    }
    dialog_->findChild<ui::TypeToConfirm *>()->findChild<QLineEdit *>()->setText("prod");
    run("Fail over to pg2"); // refused, because the hosts report a leader
    ASSERT_TRUE(qobject_cast<ui::OperationDialog *>(dialog_.get())->run().end().has_value());
    EXPECT_FALSE(dialog_->findChild<ui::DangerHead *>()->isVisible());
}

TEST_F(RunViews, AShortOperationKeepsItsLogsFolded)
{
    cluster_.host("pg2").expect({.contains = "8008", .out = "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled"});
    const int width = open<ui::OperationDialog>(Reload{"pg2"}, "Reload").width();
    run("Reload");
    EXPECT_TRUE(says("Done after"));
    EXPECT_FALSE(logs().isVisible());
    EXPECT_EQ(dialog_->width(), width);
    press("Show logs");
    settle();
    EXPECT_TRUE(logs().isVisible());
    EXPECT_GE(logs().width(), logs().minimumSizeHint().width());
    EXPECT_TRUE(logOf("pg2").contains("POST /reload"));
}

} // namespace
} // namespace howdah::test::run_views_test
