#include "tests/unit/ui/monitor/scenes.h"

#include "core/workflow/migrate/migration_workflow.h"
#include "core/workflow/restore/recovery_workflow.h"
#include "core/workflow/runner.h"
#include "core/workflow/site/site_workflows.h"
#include "core/workflow/upgrade/upgrade_check_workflow.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/history_sample.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "tests/unit/ui/monitor/recovery_preview.h"
#include "tests/unit/workflow/migrate/migrating_cluster.h"
#include "tests/unit/workflow/restore/found.h"
#include "tests/unit/workflow/site/two_sites.h"
#include "tests/unit/workflow/upgrade/upgradable_cluster.h"
#include "ui/monitor/activity/activity_tab.h"
#include "ui/monitor/backups/backup_dialog.h"
#include "ui/monitor/backups/recovery_dialog.h"
#include "ui/monitor/backups/restore_point_dialog.h"
#include "ui/monitor/backups/restore_test_dialog.h"
#include "ui/monitor/copies/kept_copies_dialog.h"
#include "ui/monitor/drill/drill_dialog.h"
#include "ui/monitor/history/logs_tab.h"
#include "ui/monitor/history/report_window.h"
#include "ui/monitor/history/support_bundle_dialog.h"
#include "ui/monitor/inspector/files_window.h"
#include "ui/monitor/migration/migration_dialog.h"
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
#include "ui/monitor/site/site_dialogs.h"
#include "ui/monitor/upgrade/upgrade_dialog.h"
#include "ui/monitor/view_switch.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRadioButton>
#include <QTreeWidget>

namespace howdah::test {

namespace {

using Bend = std::function<void(LiveSample &)>;

Scene dialog(const QString &name, const Bend &bend, const std::function<QWidget *(ui::Workspace &)> &make,
             const std::function<Project()> &project = monitoredProject)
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
    return dialog(name, hasNoLeader, [bend](ui::Workspace &workspace) {
        Found found;
        found.project.cluster = "orders-prod";
        bend(found);
        auto *made = new ui::RecoveryDialog(workspace);
        showPicture(*made, found.picture());
        return made;
    });
}

Scene siteRole(const QString &name, ui::SiteRoleDialog::Action action)
{
    return dialog(
        name, [](LiveSample &) {},
        [action](ui::Workspace &workspace) {
            TwoSites sites;
            std::shared_ptr<Workflow> workflow = std::make_shared<SitePromoteWorkflow>();
            if (action == ui::SiteRoleDialog::Action::Switch)
                workflow = std::make_shared<SiteSwitchWorkflow>(sites.east.project, "west");
            if (action == ui::SiteRoleDialog::Action::Withdraw) {
                sites.promoteWest(true);
                sites.setState(sites.west, {{"withdrawable", true}});
                workflow = std::make_shared<SiteWithdrawWorkflow>();
            }
            auto *made = new ui::SiteRoleDialog(workspace, action, sites.west.project, nullptr);
            made->setPlan(ui::ComparedPlan{sites.prepare(*workflow, sites.west), workflow});
            return made;
        });
}

Scene upgrade(const QString &name, bool rollsBack)
{
    return dialog(
        name, [](LiveSample &) {},
        [rollsBack](ui::Workspace &workspace) {
            UpgradableCluster cluster;
            const UpgradeOrder order = rollsBack ? UpgradeOrder() : UpgradableCluster::checkedOrder();
            if (rollsBack)
                cluster.keepOldData({"pg1", "pg2"});
            auto *made = new ui::UpgradeDialog(workspace);
            made->setReport(order.checked);
            made->setStage(rollsBack ? ui::UpgradeDialog::Stage::Rollback : ui::UpgradeDialog::Stage::Upgrade);
            made->setPlan(ui::ComparedPlan{cluster.prepared(order), std::make_shared<UpgradeWorkflow>(order)});
            return made;
        });
}

void startMigration(LiveSample &sample)
{
    MigratingCluster cluster;
    cluster.report("ready");
    sample.host("pg1").operations.migration = cluster.snapshot.facts["pg1"].operations.migration;
}

QWidget *migrationCutover(ui::Workspace &workspace, const QJsonArray &differences)
{
    MigratingCluster cluster;
    cluster.report("ready");
    auto *made = new ui::MigrationDialog(workspace);
    const auto workflow = std::make_shared<MigrationWorkflow>(
        made->order(),
        MigrationInspection{{}, {{"copy_seconds", 4}, {"compare_seconds", 95}, {"differences", differences}}});
    made->setPlan(ui::ComparedPlan{planWorkflow(*workflow, cluster.snapshot), workflow});
    return made;
}

QWidget *migrationWithDifferences(ui::Workspace &workspace)
{
    const auto item = [](const char *id, const char *kind, const char *detail) {
        return QJsonObject{{"id", id},
                           {"kind", kind},
                           {"database", "shop"},
                           {"logins", QJsonArray{"bi"}},
                           {"details", QJsonArray{detail}}};
    };
    return migrationCutover(workspace, {item("1a2b3c4d", "wider", "SELECT ON TABLE public.salaries"),
                                        item("5e6f7a8b", "computed", "public.sales.day"),
                                        item("", "narrower", "TEMPORARY ON DATABASE")});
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

std::vector<Scene> monitorDialogScenes()
{
    const Bend plain = [](LiveSample &) {};
    const Bend withSpace = [](LiveSample &sample) { sample.giveRoom(); };
    return {
        dialog("switchover", replicaIsBehind,
               [](ui::Workspace &workspace) { return new ui::SwitchoverDialog(workspace); }),
        dialog(
            "switchover-twelve", plain, [](ui::Workspace &workspace) { return new ui::SwitchoverDialog(workspace); },
            twelveHosts),
        dialog("failover", hasNoLeader, [](ui::Workspace &workspace) { return new ui::FailoverDialog(workspace, {}); }),
        dialog("drill", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::DrillDialog(workspace);
                   made->findChildren<QRadioButton *>().last()->setChecked(true);
                   return made;
               }),
        dialog("upgrade-blockers", plain,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::UpgradeDialog(workspace);
                   made->setReport(UpgradeReport{17,
                                                 18,
                                                 {{"column-type", "public.audit.call", "reg*", "orders"},
                                                  {"extension", "vector", {}, "orders", {"pg2", "pg3"}},
                                                  {"physical-slot", "reports"}}});
                   const auto check = std::make_shared<UpgradeCheckWorkflow>(18);
                   made->setPlan(ui::ComparedPlan{planWorkflow(*check, UpgradableCluster().snapshot()), check});
                   return made;
               }),
        dialog("migration", plain, [](ui::Workspace &workspace) { return new ui::MigrationDialog(workspace); }),
        dialog("migration-cutover", startMigration,
               [](ui::Workspace &workspace) { return migrationCutover(workspace, {}); }),
        dialog("migration-differences", startMigration, migrationWithDifferences),
        dialog("add-site", plain, [](ui::Workspace &workspace) { return new ui::AddSiteDialog(workspace, nullptr); }),
        siteRole("site-switch", ui::SiteRoleDialog::Action::Switch),
        siteRole("site-promote", ui::SiteRoleDialog::Action::Promote),
        siteRole("site-withdraw", ui::SiteRoleDialog::Action::Withdraw),
        upgrade("upgrade", false),
        upgrade("upgrade-rollback", true),
        dialog("drill-refused", hasNoLeader, [](ui::Workspace &workspace) { return new ui::DrillDialog(workspace); }),
        dialog("reinitialize", withSpace,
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
        dialog("restore", withSpace,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::RestoreDialog(workspace);
                   made->choose(ui::RestoreDialog::Choice::Cluster);
                   return made;
               }),
        dialog(
            "restore-bad-pages",
            [](LiveSample &sample) {
                sample.giveRoom();
                sample.corruptBackups();
            },
            [](ui::Workspace &workspace) {
                auto *made = new ui::RestoreDialog(workspace);
                made->replan();
                return made;
            }),
        dialog("restore-copy", withSpace,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::RestoreDialog(workspace);
                   made->findChild<ui::TargetField *>()->setKind(TargetKind::Backup);
                   return made;
               }),
        dialog("restore-table", withSpace,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::RestoreDialog(workspace);
                   made->choose(ui::RestoreDialog::Choice::Extract);
                   made->findChild<ui::TargetField *>()->setKind(TargetKind::Time);
                   made->findChild<QLineEdit *>("extractTable")->setText("sales.orders");
                   made->findChild<QLineEdit *>("extractDestination")->setText("orders_old");
                   return made;
               }),
        dialog("restore-before-drop", withSpace,
               [](ui::Workspace &workspace) {
                   auto *made = new ui::RestoreDialog(workspace);
                   made->choose(ui::RestoreDialog::Choice::Extract);
                   made->findChild<QLineEdit *>("extractTable")->setText("orders");
                   made->findChild<QLineEdit *>("extractDestination")->setText("orders");
                   return made;
               }),
        dialog("restore-commands", withSpace,
               [](ui::Workspace &workspace) {
                   const RecoveryWorkflow restore(
                       RestoreOrder{timeTarget(QDateTime::currentDateTimeUtc().addSecs(-600))});
                   return new ui::PlanDialog(planWorkflow(restore, ui::monitorSnapshot(workspace)), false);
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
        dialog("support-bundle", plain,
               [](ui::Workspace &workspace) { return new ui::SupportBundleDialog(workspace); }),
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
                   auto *made = new ui::KeptCopiesDialog(workspace);
                   made->setCopies(list);
                   return made;
               }),
        dialog("backup", plain, [](ui::Workspace &workspace) { return new ui::BackupDialog(workspace); }),
        dialog("restore-point", plain, [](ui::Workspace &workspace) { return new ui::RestorePointDialog(workspace); }),
        dialog("restore-test", plain, [](ui::Workspace &workspace) { return new ui::RestoreTestDialog(workspace); }),
    };
}

} // namespace howdah::test
