#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/monitor/alerts/alert_model.h"
#include "ui/monitor/alerts/watch_panel.h"
#include "ui/monitor/inspector/ssh_terminal.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QDialog>
#include <QPointer>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>

namespace howdah::test {
namespace {

using ui::WatchPanel;

class Watching : public testing::Test {
protected:
    void show()
    {
        workspace_->monitor.replay(sample_.project, sample_.samples());
        page_.resize(1440, 780);
        page_.show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(&page_));
    }
    QPushButton *button(const QString &text)
    {
        for (QPushButton *found : page_.findChildren<QPushButton *>()) {
            if (found->text().remove('&') == text)
                return found;
        }
        return nullptr;
    }

    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    LiveSample sample_{sampleProject()};
    ui::MonitorPage page_{*workspace_};
};

TEST_F(Watching, AnAlertOffersItsWayOutAndReadOnlyTakesIt)
{
    sample_.pause();
    show();
    QPushButton *resume = button("Resume failover…");
    ASSERT_NE(resume, nullptr);
    EXPECT_TRUE(resume->isEnabled());
    page_.setReadOnly(true);
    for (QPushButton *found : page_.findChild<WatchPanel *>()->findChildren<QPushButton *>()) {
        EXPECT_FALSE(found->text().remove('&') == "Resume failover…" && found->isEnabled());
    }
}

TEST_F(Watching, HelpRequestsTheManualEntryOfTheSelectedAlert)
{
    show();
    EXPECT_FALSE(button("Help")->isVisible());
    sample_.noLeader();
    sample_.pause();
    show();
    page_.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page_));
    QStringList requested;
    QAction manual; // as in the Help menu
    manual.setShortcut(Qt::Key_F1);
    page_.addAction(&manual);
    QObject::connect(&manual, &QAction::triggered, &manual,
                     [&] { requested << QApplication::focusWidget()->property("helpTopic").toString(); });
    const auto tables = page_.findChild<WatchPanel *>()->findChildren<QTableView *>();
    QTableView *alerts = *std::ranges::find(tables, QStringLiteral("Alerts"), &QTableView::accessibleName);
    ASSERT_TRUE(button("Help")->isVisible());
    for (int row = 0; row < alerts->model()->rowCount(); ++row) {
        alerts->selectRow(row);
        button("Help")->click();
    }
    EXPECT_TRUE(requested.contains("alerts.md#no-leader")) << requested.join(' ').toStdString();
    EXPECT_TRUE(requested.contains("alerts.md#paused"));
}

TEST_F(Watching, ASilentHostIsNotMistakenForAMissingLeader)
{
    sample_.host("pg1").patroni.reset();
    sample_.when -= 60'000;
    show();
    ASSERT_FALSE(page_.picture().findings.empty());
    for (const ui::MonitorFinding &finding : page_.picture().findings)
        EXPECT_NE(name(finding.alert.kind), "no-leader") << finding.text.toStdString();
}

TEST_F(Watching, TheEventsOfTheLeaderComeFromPatronisHistory)
{
    show();
    const std::vector<ClusterEvent> events =
        workspace_->monitor.events(QDateTime::currentDateTimeUtc().addDays(-3), QDateTime::currentDateTimeUtc());
    EXPECT_TRUE(std::any_of(events.begin(), events.end(), [](const ClusterEvent &event) {
        return event.lane == EventLane::Leader && event.text == "pg1 · timeline 7";
    }));
    EXPECT_TRUE(std::any_of(events.begin(), events.end(),
                            [](const ClusterEvent &event) { return event.lane == EventLane::Backups; }));
}

TEST_F(Watching, F8HidesTheAlertsAndShowsThemAgain)
{
    show();
    auto *panel = page_.findChild<WatchPanel *>();
    EXPECT_TRUE(panel->isVisible());
    page_.toggleAlerts();
    EXPECT_FALSE(panel->isVisible());
    page_.resize(968, 560);
    QTest::qWait(10);
    EXPECT_FALSE(panel->isVisible());
    page_.toggleAlerts();
    EXPECT_TRUE(panel->isVisible());
}

TEST_F(Watching, AnOperationIsBusyUntilItEnds)
{
    show();
    EXPECT_FALSE(workspace_->isBusy());
    const ui::Run &run = ui::OperationRun::launch(*workspace_, Pause{});
    EXPECT_TRUE(workspace_->isBusy());
    EXPECT_EQ(workspace_->operations.titles().size(), 1);
    EXPECT_TRUE(waitUntil([&] { return run.end().has_value(); })); // nobody is reached
    EXPECT_FALSE(workspace_->isBusy());
    EXPECT_FALSE(workspace_->monitor.log().entries().empty());
}

TEST(AlertModel, RowsFollowTheFindings)
{
    ui::AlertModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    Alert alert;
    alert.kind = AlertKind::Lag;
    alert.host = alert.subject = "pg3";
    alert.what = "pg3 is behind.";
    alert.cause = "a long query";
    alert.since = QDateTime::currentDateTimeUtc();
    model.setFindings({{ui::State::Warning, alert.what, false, alert}}, 0);
    QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
    alert.what = "pg3 is further behind.";
    model.setFindings({{ui::State::Warning, alert.what, false, alert}}, 0);
    EXPECT_EQ(resets.count(), 0); // the selection survives a new figure
    EXPECT_TRUE(model.asText().contains("a long query"));
    model.setFindings({}, 0);
    EXPECT_EQ(model.rowCount(), 0);
}

TEST(SshTerminal, TheCommandIsThatOfTheProject)
{
    Project project = newProject();
    project.ssh = {"deploy", 2222, "/home/me/my key", "me@bastion.example.net"};
    Host host;
    host.name = "pg1";
    host.address = "-oProxyCommand=evil";
    const QStringList command = ui::sshCommand(project, host, "/tmp/known hosts");
    EXPECT_EQ(command.last(), "deploy@-oProxyCommand=evil");
    EXPECT_EQ(command.at(command.size() - 2), "--");
    EXPECT_EQ(ui::typed(command), "ssh -o 'UserKnownHostsFile=/tmp/known hosts' -p 2222 -i '/home/me/my key' -J "
                                  "me@bastion.example.net -- deploy@-oProxyCommand=evil");
}

TEST(SshTerminal, PsqlGetsATerminalAndTheClustersPort)
{
    Project project = newProject();
    project.postgres.port = 5433;
    Host host;
    host.address = "pg1";
    EXPECT_EQ(ui::typed(ui::psqlCommand(project, host, {})),
              "ssh -t -- pg1 'sudo -iu postgres psql -h /var/run/postgresql -p 5433'");
}

} // namespace
} // namespace howdah::test
