#include "tests/unit/ui/monitor/scenes.h"

#include "core/project/layout/restore_test_names.h"
#include "core/workflow/recovery/recovery_workflow.h"
#include "core/workflow/runner.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/recovery/found.h"
#include "tests/unit/ui/monitor/history_sample.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/monitor/activity/activity_tab.h"
#include "ui/monitor/alerts/watch_panel.h"
#include "ui/monitor/backups/backup_dialog.h"
#include "ui/monitor/backups/backup_view.h"
#include "ui/monitor/backups/recovery_dialog.h"
#include "ui/monitor/backups/restore_test_dialog.h"
#include "ui/monitor/copies/kept_copies_dialog.h"
#include "ui/monitor/history/logs_tab.h"
#include "ui/monitor/history/report_window.h"
#include "ui/monitor/inspector/files_window.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/operations/config_dialog.h"
#include "ui/monitor/operations/drift_dialog.h"
#include "ui/monitor/operations/failover_dialog.h"
#include "ui/monitor/operations/pause_dialog.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/monitor/operations/reinitialize_dialog.h"
#include "ui/monitor/operations/restart_dialog.h"
#include "ui/monitor/operations/service_dialog.h"
#include "ui/monitor/operations/switchover_dialog.h"
#include "ui/monitor/restore/restore_dialog.h"
#include "ui/monitor/restore/target_field.h"
#include "ui/monitor/view_switch.h"

#include <QCheckBox>
#include <QComboBox>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTreeWidget>

namespace howdah::test {

namespace {

using Bend = std::function<void(LiveSample &)>;
using Arrange = std::function<void(ui::MonitorPage &)>;

Project watched()
{
    Project project = sampleProject();
    project.cluster = "orders-prod";
    project.patroni.synchronousMode = SynchronousMode::On;
    return project;
}

Scene scene(const QString &name, const std::function<Project()> &project, const Bend &bend, const Arrange &arrange = {})
{
    return {name, [=](std::shared_ptr<void> &keep) -> QWidget * {
                std::shared_ptr<ui::Workspace> workspace = workspaceFor(project());
                keep = workspace;
                auto *page = new ui::MonitorPage(*workspace);
                LiveSample sample(project());
                bend(sample);
                sample.showIn(*workspace);
                if (arrange)
                    arrange(*page);
                return page;
            }};
}

/// As many members and load balancers as the picture promises to keep readable.
Project sixteenMembers()
{
    Project project = twelveHosts();
    const Host database = project.hosts[9];
    const Host balancer = project.hosts[11];
    for (int i = 11; i <= 16; ++i) {
        Host host = database;
        host.name = QStringLiteral("telemetry-archive-database-%1").arg(i);
        host.address = QStringLiteral("database-%1.telemetry.frankfurt.dc2.example.net").arg(i);
        project.hosts.insert(project.hosts.end() - 2, host);
    }
    project.hosts.push_back(balancer);
    project.hosts.back().name = "telemetry-balancer-3";
    return project;
}

Scene backups(const QString &name, const std::function<Project()> &project, const Bend &bend)
{
    return {name, [=](std::shared_ptr<void> &keep) -> QWidget * {
                std::shared_ptr<ui::Workspace> workspace = workspaceFor(project());
                keep = workspace;
                LiveSample sample(project());
                bend(sample);
                sample.showIn(*workspace);
                return new ui::BackupView(*workspace);
            }};
}

void restoreTestFailed(LiveSample &sample)
{
    const auto run = [](const char *result, qint64 daysAgo) {
        return QJsonObject{{"result", result},
                           {"host", "pg2"},
                           {"seconds", 1500},
                           {"finished", QDateTime::currentSecsSinceEpoch() - daysAgo * 86'400}};
    };
    const QJsonObject record{{"last", run("failed", 1)}, {"last_passed", run("passed", 8)}};
    sample.host("pg2").files[RestoreTestNames(watched()).record(1)].content = Secret(QJsonDocument(record).toJson());
}

/// A full backup a week and a differential one a day; three days ago a restore took the cluster back by six hours.
void twoWeeks(LiveSample &sample)
{
    constexpr qint64 day = 86'400;
    const qint64 now = sample.when / 1000;
    QJsonArray kept;
    for (int ago = 12; ago >= 0; --ago) {
        const qint64 start = now - ago * day - 9 * 3600;
        const bool full = ago % 7 == 5;
        const QString stamp = QDateTime::fromSecsSinceEpoch(start, Qt::UTC).toString("yyyyMMdd-HHmmss");
        kept.append(
            QJsonObject{{"label", stamp + (full ? 'F' : 'D')},
                        {"type", full ? "full" : "diff"},
                        {"timestamp", QJsonObject{{"start", start}, {"stop", start + (full ? 2477 : 364)}}},
                        {"info", QJsonObject{{"size", 486LL << 30U},
                                             {"repository", QJsonObject{{"delta", (full ? 161LL : 4LL) << 30U}}}}}});
    }
    const QDateTime restored = QDateTime::fromSecsSinceEpoch(now - 3 * day, Qt::UTC);
    HostFacts &leader = sample.host("pg1");
    leader.live->archivedAt = now - 14;
    leader.patroniHistory =
        QJsonArray{QJsonArray{5, 1, "no recovery target specified", restored.addDays(-5).toString(Qt::ISODate), "pg2"},
                   QJsonArray{6, 2, "before " + restored.addSecs(-6 * 3600).toString("yyyy-MM-dd HH:mm:ss") + "+00",
                              restored.toString(Qt::ISODate), "pg1"}};
    for (const char *member : {"pg1", "pg2", "pg3"}) {
        QJsonArray info = *sample.host(member).backupInfo;
        QJsonObject stanza = info[0].toObject();
        stanza.insert("backup", kept);
        info[0] = stanza;
        sample.host(member).backupInfo = info;
    }
}

/// The repository does not answer, so no file has failed yet.
void archivingHangs(LiveSample &sample)
{
    LivePostgres &live = *sample.host("pg1").live;
    sample.host("pg1").clock = sample.when;
    live.archivedAt = sample.when / 1000 - 7200;
    live.waitingSince = live.archivedAt + 60;
    live.waitingToArchive = 40;
    live.waitingBytes = 640LL << 20U;
}

void archivingFails(LiveSample &sample)
{
    LivePostgres &live = *sample.host("pg1").live;
    live.failedAt = sample.when / 1000;
    live.failedWal = "00000007000000A1000000E4";
}

void behind(LiveSample &sample)
{
    sample.setLag("pg3", 212LL * 1024 * 1024);
    sample.member("pg3").insert("pending_restart", true);
    sample.host("pg3").patroni->insert("pending_restart", true);
    sample.host("pg3").patroni->insert(
        "pending_restart_reason",
        QJsonObject{{"max_connections", QJsonObject{{"old_value", "200"}, {"new_value", "300"}}},
                    {"shared_buffers", QJsonObject{{"old_value", "16GB"}, {"new_value", "24GB"}}}});
}

void leaderless(LiveSample &sample)
{
    sample.noLeader();
    sample.member("pg2").insert("state", "start failed");
    sample.host("pg2").mounts[1].available = 0;
    sample.setLag("pg3", 780 * 1024);
    sample.pause();
}

Scene dialog(const QString &name, const Bend &bend, const std::function<QWidget *(ui::Workspace &)> &make,
             const std::function<Project()> &project = watched)
{
    return {name, [=](std::shared_ptr<void> &keep) -> QWidget * {
                std::shared_ptr<ui::Workspace> workspace = workspaceFor(project());
                keep = workspace;
                LiveSample sample(project());
                bend(sample);
                sample.showIn(*workspace);
                QWidget *made = make(*workspace);
                made->setAttribute(Qt::WA_DeleteOnClose, false);
                return made;
            }};
}

/// All hosts are off after a power cut, or as `bend` has it.
Scene recovery(const QString &name, const std::function<void(Found &)> &bend)
{
    return dialog(name, leaderless, [bend](ui::Workspace &workspace) {
        Found found;
        found.project.cluster = "orders-prod";
        bend(found);
        auto *made = new ui::RecoveryDialog(workspace, false);
        made->setPicture(found.picture());
        return made;
    });
}

/// Howdah was killed in the middle of a restore, when the data of pg1 and pg2 had been renamed.
void cutRestore(Found &found)
{
    found.serveEtcd();
    found.look.copiesBackups = true;
    found.rename(1);
    found.rename(2);
}

} // namespace

Project fiveMembers()
{
    Project project = watched();
    for (const auto &[name, role] :
         {std::pair("pg4", Role::Postgres), {"pg5", Role::Postgres}, {"lb2", Role::Haproxy}}) {
        Host host = *project.withRole(role).back();
        host.name = name;
        host.address = QStringLiteral("10.1.0.%1").arg(30 + project.hosts.size());
        host.roles = {role};
        project.hosts.push_back(host);
    }
    return project;
}

std::vector<Scene> monitorScenes()
{
    const Bend plain = [](LiveSample &) {};
    return {
        {"monitor-waiting",
         [](std::shared_ptr<void> &keep) -> QWidget * {
             std::shared_ptr<ui::Workspace> workspace = workspaceFor(watched());
             keep = workspace;
             auto *page = new ui::MonitorPage(*workspace);
             workspace->monitor.replay(watched(), {});
             return page;
         }},
        scene("monitor-healthy", watched, plain),
        scene("monitor-five", fiveMembers, plain),
        scene("monitor-five-lost", fiveMembers,
              [](LiveSample &sample) { sample.lose("pg5", "pg5 (10.1.0.35, port 22) did not respond within 10 s."); }),
        scene("monitor-stale", watched, [](LiveSample &sample) { sample.when -= 12'000; }),
        scene(
            "monitor-charts", watched, [](LiveSample &sample) { static_cast<void>(keepSampleHistory(sample.project)); },
            [](ui::MonitorPage &page) { page.showTab(ui::MonitorTabs::Charts); }),
        scene("monitor-activity", watched, plain,
              [](ui::MonitorPage &page) { page.showTab(ui::MonitorTabs::Activity); }),
        scene(
            "monitor-logs", watched, [](LiveSample &sample) { sample.pause(); },
            [](ui::MonitorPage &page) { page.showLogs("pg2"); }),
        scene("monitor-behind", watched, behind, [](ui::MonitorPage &page) { page.select("pg3"); }),
        scene("monitor-behind-table", watched, behind,
              [](ui::MonitorPage &page) { page.showView(ui::MonitorPage::Table); }),
        scene("monitor-behind-details", watched, behind,
              [](ui::MonitorPage &page) {
                  page.resize(968, 560);
                  page.select("pg3");
                  page.showView(ui::MonitorPage::Details);
              }),
        scene("monitor-no-leader", watched, leaderless, [](ui::MonitorPage &page) { page.select("pg3"); }),
        scene("monitor-paused", watched, [](LiveSample &sample) { sample.pause(); }),
        scene("monitor-lost-vote", watched,
              [](LiveSample &sample) {
                  sample.lose("pg2", "Connect to pg2 (10.1.0.12): the connection timed out after 10 s");
              }),
        scene("monitor-unreachable", watched,
              [](LiveSample &sample) {
                  for (const Host &host : sample.project.hosts)
                      sample.lose(host.name, "Connect to " + host.name + ": bastion.example.net is not responding");
              }),
        scene(
            "monitor-out-of-rotation", watched, [](LiveSample &sample) { sample.takeOut("pg3", "L4TOUT"); },
            [](ui::MonitorPage &page) { page.select("lb1"); }),
        scene("monitor-quorum-lost", watched,
              [](LiveSample &sample) {
                  sample.loseVote("pg2");
                  sample.loseVote("pg3");
              }),
        scene("monitor-events", watched, behind,
              [](ui::MonitorPage &page) {
                  page.showView(ui::MonitorPage::Watch);
                  page.findChild<ui::WatchPanel *>()->showView(ui::WatchPanel::Lanes);
              }),
        scene("monitor-alerts-narrow", watched, leaderless,
              [](ui::MonitorPage &page) {
                  page.resize(968, 560);
                  page.showView(ui::MonitorPage::Watch);
              }),
        scene("monitor-twelve", twelveHosts,
              [](LiveSample &sample) {
                  sample.setLag("telemetry-archive-database-04", 212LL * 1024 * 1024);
                  sample.member("telemetry-archive-database-06").insert("state", "start failed");
                  sample.lose("telemetry-archive-database-08",
                              "Connect to database-8.telemetry.frankfurt.dc2.example.net: no route");
              }),
        scene("monitor-twelve-table", twelveHosts, plain,
              [](ui::MonitorPage &page) { page.showView(ui::MonitorPage::Table); }),
        scene("monitor-twelve-details", twelveHosts, plain,
              [](ui::MonitorPage &page) {
                  page.resize(968, 560);
                  page.select("telemetry-archive-database-04");
                  page.showView(ui::MonitorPage::Details);
              }),
        scene("monitor-sixteen", sixteenMembers, plain),
        backups("backups-healthy", watched,
                [](LiveSample &sample) { sample.host("pg1").live->archivedAt = sample.when / 1000 - 14; }),
        backups("backups-waiting", watched, archivingHangs),
        backups("backups-two-weeks", watched, twoWeeks),
        backups("backups-test-failed", watched, restoreTestFailed),
        backups("backups-failing", watched, archivingFails),
        backups(
            "backups-none",
            [] {
                Project project = watched();
                project.backup.type = RepositoryType::None;
                return project;
            },
            plain),
    };
}

std::vector<Scene> monitorDialogScenes()
{
    const Bend plain = [](LiveSample &) {};
    return {
        dialog("switchover", behind, [](ui::Workspace &workspace) { return new ui::SwitchoverDialog(workspace); }),
        dialog(
            "switchover-twelve", plain, [](ui::Workspace &workspace) { return new ui::SwitchoverDialog(workspace); },
            twelveHosts),
        dialog("failover", leaderless, [](ui::Workspace &workspace) { return new ui::FailoverDialog(workspace, {}); }),
        dialog(
            "reinitialize", [](LiveSample &sample) { sample.giveRoom(); },
            [](ui::Workspace &workspace) { return new ui::ReinitializeDialog(workspace, "pg3"); }),
        dialog("reinitialize-over", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::ReinitializeDialog(workspace, "pg3");
                   made->findChild<QComboBox *>()->setCurrentIndex(1);
                   return made;
               }),
        recovery("recovery", [](Found &found) { found.lose(3); }),
        recovery("recovery-cut-restore", cutRestore),
        recovery("recovery-restored-copy",
                 [](Found &found) {
                     cutRestore(found);
                     found.takeCopy();
                 }),
        recovery("recovery-refused",
                 [](Found &found) {
                     cutRestore(found);
                     found.lose(3);
                 }),
        dialog(
            "restore", [](LiveSample &sample) { sample.giveRoom(); },
            [](ui::Workspace &workspace) {
                auto *made = new ui::RestoreDialog(workspace, false);
                made->choose(ui::RestoreDialog::Choice::Cluster);
                return made;
            }),
        dialog(
            "restore-copy", [](LiveSample &sample) { sample.giveRoom(); },
            [](ui::Workspace &workspace) {
                auto *made = new ui::RestoreDialog(workspace, false);
                made->findChild<ui::TargetField *>()->setKind(TargetKind::Backup);
                return made;
            }),
        dialog(
            "restore-table", [](LiveSample &sample) { sample.giveRoom(); },
            [](ui::Workspace &workspace) {
                auto *made = new ui::RestoreDialog(workspace, false);
                made->choose(ui::RestoreDialog::Choice::Extract);
                made->findChild<QLineEdit *>("extractTable")->setText("sales.orders");
                made->findChild<QLineEdit *>("extractDestination")->setText("orders_old");
                return made;
            }),
        dialog(
            "restore-commands", [](LiveSample &sample) { sample.giveRoom(); },
            [](ui::Workspace &workspace) {
                const RecoveryWorkflow restore(RestoreOrder{timeTarget(QDateTime::currentDateTimeUtc().addSecs(-600))});
                return new ui::PlanDialog(planWorkflow(restore, ui::monitorSnapshot(workspace)));
            }),
        dialog("files", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::FilesWindow(workspace, "pg1");
                   made->setFiles({{"/etc/patroni_orders-prod.yml",
                                    "scope: orders-prod\nname: pg1\nrestapi:\n  listen: 10.1.0.11:8008\n"
                                    "  authentication:\n    username: patroni\n    password: •••••\n",
                                    {}}});
                   return made;
               }),
        dialog("activity", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::ActivityTab(workspace, "pg1", false);
                   made->showActivity(sampleActivity());
                   auto *sessions = made->findChild<QTreeWidget *>();
                   sessions->setCurrentItem(sessions->topLevelItem(0));
                   made->resize(860, 260); // as the manual shows it
                   return made;
               }),
        dialog("activity-queries", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::ActivityTab(workspace, "pg1", false);
                   made->findChild<ui::ViewSwitch *>()->setCurrent(ui::ActivityTab::Queries);
                   made->showQueries(
                       {{{"app", "shop", "UPDATE orders SET state = $1 WHERE id = $2", 9120344, 9120344, 7.4e6, 0.61},
                         {"report", "shop", "SELECT customer, sum(total) FROM orders GROUP BY customer", 48, 912044,
                          2.9e6, 0.24}},
                        1840});
                   return made;
               }),
        dialog("logs", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::LogsTab(workspace, {});
                   const qint64 now = QDateTime::currentMSecsSinceEpoch();
                   made->showNews(
                       {{{now - 31000, 1, "patroni[812]: FATAL:  could not receive data from WAL stream", true},
                         {now - 24000, 3, "haproxy[640]: [WARNING] Server primary/pg1 is DOWN"},
                         {now - 2000, 1, "patroni[790]: INFO: promoted self to leader"}},
                        {{"pg1", Error{ErrorKind::Connect, "Connect to pg1: no route to host", {}, {}}}},
                        {}});
                   return made;
               }),
        dialog("report", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::ReportWindow(workspace);
                   const QDateTime now = QDateTime::currentDateTimeUtc();
                   made->showReport(auditReport({workspace.monitor.project(),
                                                 workspace.monitor.facts(),
                                                 {},
                                                 {},
                                                 {},
                                                 now.addDays(-90),
                                                 now,
                                                 "dba@desk"}));
                   return made;
               }),
        dialog("services", plain, [](ui::Workspace &workspace) { return new ui::ServiceDialog(workspace, "pg1"); }),
        dialog("restart-leader", plain,
               [](ui::Workspace &workspace) { return new ui::RestartDialog(workspace, "pg1"); }),
        dialog("pause", plain, [](ui::Workspace &workspace) { return new ui::PauseDialog(workspace); }),
        dialog("configuration", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::ConfigDialog(workspace);
                   for (QPlainTextEdit *text : made->findChildren<QPlainTextEdit *>()) {
                       if (!text->isReadOnly())
                           text->setPlainText(text->toPlainText().replace("ttl: 30", "ttl: 45"));
                   }
                   return made;
               }),
        dialog(
            "failover-twelve",
            [](LiveSample &sample) {
                sample.noLeader();
                sample.pause();
            },
            [](ui::Workspace &workspace) { return new ui::FailoverDialog(workspace, "telemetry-archive-database-04"); },
            twelveHosts),
        dialog(
            "reinitialize-twelve", plain,
            [](ui::Workspace &workspace) {
                return new ui::ReinitializeDialog(workspace, "telemetry-archive-database-04");
            },
            twelveHosts),
        dialog("drift-unseen", plain, [](ui::Workspace &workspace) { return new ui::DriftDialog(workspace, false); }),
        dialog(
            "drift",
            [](LiveSample &sample) {
                const ParameterForm size{"integer", "kB"};
                ServerSettings own;
                own.inForce.insert("work_mem",
                                   {"1048576", size, "configuration file", "/data1/data_prod/postgresql.auto.conf"});
                own.inForce.insert("max_connections", {"200", {"integer"}, "command line", ""});
                sample.host("pg2").settings = own;
                for (const char *member : {"pg1", "pg2", "pg3"})
                    sample.host(member).patroniConfig->insert("loop_wait", 5);
            },
            [](ui::Workspace &workspace) { return new ui::DriftDialog(workspace, false); }),
        dialog("kept-copies", plain,
               [](ui::Workspace &workspace) {
                   KeptCopies list;
                   for (const char *path : {"/data1/data_orders-prod.before-restore-20261123-101500",
                                            "/data1/data_orders-prod.restored-20261122T110000.000"}) {
                       list.copies.push_back(keptCopyAt("pg1", path).value());
                       list.copies.back().bytes = 412'000'000'000;
                   }
                   list.copies.front().state = KeptCopy::State::Open;
                   auto *made = new ui::KeptCopiesDialog(workspace, false);
                   made->setCopies(list);
                   return made;
               }),
        dialog("backup", plain, [](ui::Workspace &workspace) { return new ui::BackupDialog(workspace); }),
        dialog("restore-test", plain, [](ui::Workspace &workspace) { return new ui::RestoreTestDialog(workspace); }),
    };
}

} // namespace howdah::test
