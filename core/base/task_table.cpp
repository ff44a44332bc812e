#include "core/base/task_table.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

struct TaskText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Task)

public:
    static std::vector<TaskRow> rows(); ///< a member, so that lupdate finds the context of its texts
};

// Rows are laid out by hand: a line each for the task, the workflow and the command.
// clang-format off
std::vector<TaskRow> TaskText::rows()
{
    using enum OperationReach;
    const char *setup = "Set up and deploy";
    const char *monitor = "Monitor";
    const char *availability = "High availability";
    const char *backups = "Backup and recovery";
    const char *maintenance = "Maintenance";
    const char *access = "Users and access";
    const char *sites = "Standby site";
    const char *migration = "Migration";
    const char *kit = "Recovery kit";
    const char *company = "Company network";
    const char *removal = "Remove";
    return {
        {.name = "new", .command = "new", .group = setup, .examples = "new prod.howdah"},
        {.name = "manual", .id = TaskId::Manual, .title = QT_TR_NOOP("Open the manual"),
         .command = "manual", .group = setup,
         .examples = "manual\n"
                     "manual recovery"},
        {.name = "schema", .command = "schema", .group = setup, .examples = "schema"},
        {.name = "ping", .id = TaskId::Ping, .title = QT_TR_NOOP("Log in again"),
         .command = "ping", .group = setup, .examples = "ping prod.howdah"},
        {.name = "check", .id = TaskId::Check, .title = QT_TR_NOOP("Review"),
         .command = "check", .group = setup,
         .examples = "check prod.howdah\n"
                     "check prod.howdah --offline"},
        {.name = "plan", .id = TaskId::Plan, .title = QT_TR_NOOP("Review"),
         .command = "plan", .group = setup,
         .examples = "plan prod.howdah\n"
                     "plan prod.howdah --diff"},
        {.name = "deploy", .id = TaskId::Deploy, .title = QT_TR_NOOP("Review"),
         .runTitle = QT_TR_NOOP("Deployment"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "deploy", .group = setup,
         .examples = "deploy prod.howdah\n"
                     "deploy prod.howdah --yes --no-input"},
        {.name = "deploy-both-sites", .id = TaskId::DeployBothSites, .title = QT_TR_NOOP("Update both sites"),
         .command = "deploy PROJECT --peer FILE", .group = setup},
        {.name = "revert", .id = TaskId::Revert, .title = QT_TR_NOOP("Deployment history"),
         .command = "revert", .group = setup,
         .examples = "revert prod.howdah\n"
                     "revert prod.howdah --to 12 --dry-run"},
        {.name = "connect", .id = TaskId::Connect, .title = QT_TR_NOOP("Connect"),
         .command = "connect", .group = setup,
         .examples = "connect prod.howdah --for jdbc --ca ca.pem\n"
                     "connect prod.howdah --direct\n"
                     "connect prod.howdah --user bi --read-only --for uri --with-password"},
        {.name = "pull", .id = TaskId::Pull, .title = QT_TR_NOOP("Update project from the cluster"),
         .command = "pull", .group = setup,
         .examples = "pull prod.howdah --with-secrets\n"
                     "pull prod.howdah --from pg1.example.net --with-secrets"},

        {.name = "status", .id = TaskId::Status, .title = QT_TR_NOOP("Monitor"),
         .command = "status", .group = monitor,
         .examples = "status prod.howdah\n"
                     "status prod.howdah -o json\n"
                     "status prod.howdah --nagios"},
        {.name = "activity", .id = TaskId::Activity, .title = QT_TR_NOOP("Activity"),
         .command = "activity", .group = monitor,
         .examples = "activity prod.howdah pg1\n"
                     "activity prod.howdah --cancel 4711"},
        {.name = "tables", .command = "tables", .group = monitor, .examples = "tables prod.howdah --database shop"},
        {.name = "vacuum", .runTitle = QT_TR_NOOP("Vacuum"),
         .command = "vacuum", .group = monitor, .examples = "vacuum prod.howdah --database shop --table public.orders"},
        {.name = "logs", .id = TaskId::Logs, .title = QT_TR_NOOP("Logs"),
         .command = "logs", .group = monitor, .examples = "logs prod.howdah pg2 --of etcd --follow"},
        {.name = "history", .id = TaskId::History, .title = QT_TR_NOOP("Events"),
         .command = "history", .group = monitor,
         .examples = "history prod.howdah\n"
                     "history prod.howdah --incidents\n"
                     "history prod.howdah --revisions -o json"},
        {.name = "acknowledge", .id = TaskId::Acknowledge, .title = QT_TR_NOOP("Acknowledge loss"),
         .runTitle = QT_TR_NOOP("Acknowledgment of lost transactions"), .runsAtStandbySite = true,
         .command = "history PROJECT --acknowledge", .group = monitor},
        {.name = "report", .command = "report", .group = monitor, .examples = "report prod.howdah --days 30"},
        {.name = "support-bundle",
         .command = "support-bundle", .group = monitor, .examples = "support-bundle prod.howdah"},
        {.name = "monitoring", .command = "monitoring", .group = monitor,
         .examples = "monitoring export prod.howdah prometheus\n"
                     "monitoring test prod.howdah"},

        {.name = "switchover", .id = TaskId::Switchover, .title = QT_TR_NOOP("Switchover"),
         .runTitle = QT_TR_NOOP("Switchover"), .reach = Members, .runsAtStandbySite = true,
         .command = "switchover", .group = availability,
         .examples = "switchover prod.howdah --candidate pg2\n"
                     "switchover prod.howdah --at 2030-05-01T02:00+02:00"},
        {.name = "cancel-switchover", .id = TaskId::CancelSwitchover, .title = QT_TR_NOOP("Cancel switchover"),
         .runTitle = QT_TR_NOOP("Cancellation of the switchover"), .runsAtStandbySite = true,
         .command = "switchover --cancel", .group = availability},
        {.name = "failover", .id = TaskId::Failover, .title = QT_TR_NOOP("Failover"),
         .runTitle = QT_TR_NOOP("Manual failover"), .reach = Members, .runsAtStandbySite = true,
         .command = "failover", .group = availability, .examples = "failover prod.howdah pg2 --confirm prod"},
        {.name = "pause", .runTitle = QT_TR_NOOP("Pause of automatic failover"), .runsAtStandbySite = true,
         .command = "pause", .group = availability, .examples = "pause prod.howdah"},
        {.name = "resume", .id = TaskId::Resume, .title = QT_TR_NOOP("Resume failover"),
         .runTitle = QT_TR_NOOP("Resumption of automatic failover"), .runsAtStandbySite = true,
         .command = "resume", .group = availability, .examples = "resume prod.howdah"},
        {.name = "reinit", .id = TaskId::Reinit, .title = QT_TR_NOOP("Reinitialize"),
         .runTitle = QT_TR_NOOP("Reinitialization of %1"), .reach = Members, .runsAtStandbySite = true,
         .command = "reinit", .group = availability, .examples = "reinit prod.howdah pg3"},
        {.name = "drill", .runTitle = QT_TR_NOOP("Failover drill"), .reach = Hosts,
         .command = "drill", .group = availability,
         .examples = "drill prod.howdah\n"
                     "drill prod.howdah --crash --confirm prod -o json"},

        {.name = "backup", .id = TaskId::Backup, .title = QT_TR_NOOP("Back up now"),
         .runTitle = QT_TR_NOOP("Backup"),
         .command = "backup", .group = backups, .examples = "backup prod.howdah --type diff --repo 2"},
        {.name = "restore-point", .runTitle = QT_TR_NOOP("Restore point"),
         .command = "restore-point", .group = backups, .examples = "restore-point prod.howdah before_release_42"},
        {.name = "verify", .id = TaskId::Verify, .title = QT_TR_NOOP("Test restore"),
         .runTitle = QT_TR_NOOP("Restore test"),
         .command = "verify", .group = backups,
         .examples = "verify prod.howdah\n"
                     "verify prod.howdah --repo 2 --on pg3"},
        {.name = "restore", .id = TaskId::Restore, .title = QT_TR_NOOP("Point-in-time recovery"),
         .runTitle = QT_TR_NOOP("Point-in-time recovery"), .reach = Data,
         .command = "restore", .group = backups,
         .examples = "restore prod.howdah --to 2030-05-01T09:59:00+02:00 --only-copy\n"
                     "restore prod.howdah --to 2030-05-01T09:59:00+02:00 --confirm prod\n"
                     "restore prod.howdah --to-xid 759 --exclusive --confirm prod\n"
                     "restore prod.howdah --latest --repo 2 --only-copy\n"
                     "restore prod.howdah --to-xid 759 --exclusive --database app --table orders --as orders_old\n"
                     "restore prod.howdah --to 2030-05-01T09:59:00+02:00 --database app --dump app.dump\n"
                     "restore prod.howdah --before-drop --database app --table orders"},
        {.name = "recover-table", .runTitle = QT_TR_NOOP("Table recovery")},
        {.name = "recover", .id = TaskId::Recover, .title = QT_TR_NOOP("Recover"),
         .runTitle = QT_TR_NOOP("Cluster recovery"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "recover", .group = backups, .examples = "recover prod.howdah --dry-run"},
        {.name = "copies", .id = TaskId::Copies, .title = QT_TR_NOOP("Kept copies"),
         .runTitle = QT_TR_NOOP("Maintenance of a kept copy"), .runsAtStandbySite = true,
         .command = "copies", .group = backups,
         .examples = "copies prod.howdah\n"
                     "copies prod.howdah --open pg1:/data1/data_prod.before-restore-20300501-080000"},
        {.name = "release-slots", .id = TaskId::ReleaseSlots, .title = QT_TR_NOOP("Release slot"),
         .runTitle = QT_TR_NOOP("Release of replication slots"),
         .command = "release-slots", .group = backups, .examples = "release-slots prod.howdah cdc"},

        {.name = "restart", .id = TaskId::Restart, .title = QT_TR_NOOP("Restart"),
         .runTitle = QT_TR_NOOP("Restart of %1"), .reach = Members, .runsAtStandbySite = true,
         .command = "restart", .group = maintenance,
         .examples = "restart prod.howdah pg2\n"
                     "restart prod.howdah --role any --pending"},
        {.name = "rolling-restart", .id = TaskId::RollingRestart, .title = QT_TR_NOOP("Rolling restart"),
         .runTitle = QT_TR_NOOP("Rolling restart"), .reach = Members, .runsAtStandbySite = true,
         .command = "restart --role any", .group = maintenance},
        {.name = "cancel-restart", .runTitle = QT_TR_NOOP("Cancellation of the restart"), .runsAtStandbySite = true},
        {.name = "reload", .runTitle = QT_TR_NOOP("Configuration reload"), .runsAtStandbySite = true,
         .command = "reload", .group = maintenance, .examples = "reload prod.howdah pg2"},
        {.name = "config", .id = TaskId::Config, .title = QT_TR_NOOP("Edit Patroni configuration"),
         .runTitle = QT_TR_NOOP("Configuration change"), .runsAtStandbySite = true,
         .command = "config", .group = maintenance,
         .examples = "config prod.howdah --set postgresql.parameters.log_min_duration_statement=500"},
        {.name = "start", .id = TaskId::Start, .title = QT_TR_NOOP("Start service"),
         .runTitle = QT_TR_NOOP("Service start"), .runsAtStandbySite = true,
         .command = "start", .group = maintenance, .examples = "start prod.howdah pg2 patroni"},
        {.name = "stop", .id = TaskId::Stop, .title = QT_TR_NOOP("Stop service"),
         .runTitle = QT_TR_NOOP("Service stop"), .runsAtStandbySite = true,
         .command = "stop", .group = maintenance, .examples = "stop prod.howdah pg2 patroni"},
        {.name = "take-out", .id = TaskId::TakeOut, .title = QT_TR_NOOP("Take out of service"),
         .runTitle = QT_TR_NOOP("Withdrawal of a host from service"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "take-out", .group = maintenance,
         .examples = "take-out prod.howdah pg2\n"
                     "take-out prod.howdah pg2 --check"},
        {.name = "return", .id = TaskId::Return, .title = QT_TR_NOOP("Return to service"),
         .runTitle = QT_TR_NOOP("Return of %1 to service"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "return", .group = maintenance, .examples = "return prod.howdah pg2"},
        {.name = "reboot", .id = TaskId::Reboot, .title = QT_TR_NOOP("Rolling reboot"),
         .runTitle = QT_TR_NOOP("Rolling reboot"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "reboot", .group = maintenance,
         .examples = "reboot prod.howdah --all\n"
                     "reboot prod.howdah pg1 pg2"},
        {.name = "update", .id = TaskId::Update, .title = QT_TR_NOOP("Update packages"),
         .runTitle = QT_TR_NOOP("Package update"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "update", .group = maintenance,
         .examples = "update prod.howdah --check\n"
                     "update prod.howdah --at 02:00 --until 04:00"},
        {.name = "upgrade", .id = TaskId::Upgrade, .title = QT_TR_NOOP("Major upgrade"),
         .runTitle = QT_TR_NOOP("Major upgrade"), .reach = Data,
         .command = "upgrade", .group = maintenance,
         .examples = "upgrade prod.howdah --to 18 --check\n"
                     "upgrade prod.howdah --to 18 --rehearse\n"
                     "upgrade prod.howdah --to 18 --confirm prod\n"
                     "upgrade prod.howdah --rollback"},
        {.name = "upgrade-check", .runTitle = QT_TR_NOOP("Upgrade check")},
        {.name = "upgrade-rehearsal", .runTitle = QT_TR_NOOP("Upgrade rehearsal")},
        {.name = "rollback", .runTitle = QT_TR_NOOP("Rollback of the major upgrade"), .reach = Data},
        {.name = "rotate", .id = TaskId::Rotate, .title = QT_TR_NOOP("Rotate passwords"),
         .command = "rotate", .group = maintenance,
         .examples = "rotate prod.howdah\n"
                     "rotate prod.howdah database-owner/app\n"
                     "rotate prod.howdah --user web\n"
                     "rotate prod.howdah --user web --finish"},
        {.name = "renew", .id = TaskId::Renew, .title = QT_TR_NOOP("Renew certificates"),
         .command = "renew", .group = maintenance, .examples = "renew prod.howdah --host pg2"},
        {.name = "rotate-authority", .id = TaskId::RotateAuthority, .title = QT_TR_NOOP("Rotate the CA"),
         .command = "renew PROJECT --authority", .group = maintenance},

        {.name = "users", .id = TaskId::Users, .title = QT_TR_NOOP("Databases"),
         .command = "users", .group = access,
         .examples = "users prod.howdah\n"
                     "users prod.howdah --rules\n"
                     "users prod.howdah --repair app"},
        {.name = "repair-access", .runTitle = QT_TR_NOOP("Repair of access")},
        {.name = "reach", .command = "reach", .group = access, .examples = "reach prod.howdah bi app 10.1.0.31"},

        {.name = "site-add", .id = TaskId::SiteAdd, .title = QT_TR_NOOP("Add standby site"),
         .command = "site PROJECT add", .group = sites, .examples = "site west.howdah add --peer prod.howdah"},
        {.name = "site-switch", .id = TaskId::SiteSwitch, .title = QT_TR_NOOP("Switch sites"),
         .runTitle = QT_TR_NOOP("Switch of the primary site"), .reach = Data, .runsAtStandbySite = true,
         .command = "site PROJECT switch", .group = sites,
         .examples = "site prod.howdah switch --peer west.howdah --to west"},
        {.name = "site-promote", .id = TaskId::SitePromote, .title = QT_TR_NOOP("Promote this site"),
         .runTitle = QT_TR_NOOP("Promotion of the site"), .reach = Members, .runsAtStandbySite = true,
         .command = "site PROJECT promote", .group = sites, .examples = "site west.howdah promote --confirm west"},
        {.name = "site-withdraw", .id = TaskId::SiteWithdraw, .title = QT_TR_NOOP("Withdraw the promotion"),
         .runTitle = QT_TR_NOOP("Withdrawal of the promotion"), .reach = Members, .runsAtStandbySite = true,
         .command = "site PROJECT withdraw", .group = sites},
        {.name = "site-release", .id = TaskId::SiteRelease, .title = QT_TR_NOOP("Release this site"),
         .runTitle = QT_TR_NOOP("Release of the site"), .reach = Members, .runsAtStandbySite = true,
         .command = "site PROJECT release", .group = sites},
        {.name = "site-rejoin", .id = TaskId::SiteRejoin, .title = QT_TR_NOOP("Rebuild the standby site"),
         .runTitle = QT_TR_NOOP("Rebuild of the standby site"), .reach = Data, .runsAtStandbySite = true,
         .command = "site PROJECT rejoin", .group = sites, .examples = "site prod.howdah rejoin --peer west.howdah"},

        {.name = "migrate", .id = TaskId::Migrate, .title = QT_TR_NOOP("Migrate databases"),
         .command = "migrate", .group = migration,
         .examples = "migrate prod.howdah check --source postgresql://admin@old.example.com/shop --online\n"
                     "migrate prod.howdah start --source postgresql://admin@old.example.com/shop --online\n"
                     "migrate prod.howdah status\n"
                     "migrate prod.howdah cutover --confirm prod"},
        {.name = "migrate-check", .runTitle = QT_TR_NOOP("Migration check")},
        {.name = "migrate-start", .runTitle = QT_TR_NOOP("Start of the migration")},
        {.name = "migrate-cutover", .runTitle = QT_TR_NOOP("Cutover of the migration")},
        {.name = "migrate-abort", .runTitle = QT_TR_NOOP("Abort of the migration")},
        {.name = "import", .command = "import", .group = migration, .examples = "import hosts.cfg -o prod.howdah"},
        {.name = "adopt",
         .command = "adopt", .group = migration, .examples = "adopt db1.example.com db2.example.com -o prod.howdah"},
        {.name = "give-back", .id = TaskId::GiveBack, .title = QT_TR_NOOP("Undo adoption"),
         .runTitle = QT_TR_NOOP("Undo of the adoption"), .reach = Hosts,
         .command = "give-back", .group = migration, .examples = "give-back prod.howdah"},
        {.name = "clone", .command = "clone", .group = migration,
         .examples = "clone prod.howdah staging.howdah\n"
                     "clone prod.howdah staging.howdah --to 2030-05-01T09:59:00+02:00"},

        {.name = "save-kit", .id = TaskId::SaveKit, .title = QT_TR_NOOP("Save a kit"),
         .command = "save-kit", .group = kit, .examples = "save-kit prod.howdah prod.howdah-kit"},
        {.name = "open-kit", .command = "open-kit", .group = kit,
         .examples = "open-kit prod.howdah-kit prod.howdah\n"
                     "open-kit prod.howdah-kit prod.howdah --rebuild --host pg1=192.0.2.31 "
                     "--device pg1:/data1=/dev/vdb"},
        {.name = "check-kit", .command = "check-kit", .group = kit, .examples = "check-kit prod.howdah"},
        {.name = "runbook", .command = "runbook", .group = kit, .examples = "runbook prod.howdah"},

        {.name = "certificates", .id = TaskId::Certificates, .title = QT_TR_NOOP("Server certificates"),
         .command = "certificates", .group = company,
         .examples = "certificates prod.howdah --request requests\n"
                     "certificates prod.howdah --import signed/*.pem root.pem"},
        {.name = "secret-manager", .command = "secret-manager", .group = company,
         .examples = "secret-manager --command ~/bin/howdah-pass\n"
                     "secret-manager --copy prod.howdah --secrets ~/prod.secrets"},

        {.name = "remove", .id = TaskId::Remove, .title = QT_TR_NOOP("Remove host"),
         .runTitle = QT_TR_NOOP("Removal of %1"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "remove", .group = removal,
         .examples = "remove prod.howdah pg4\n"
                     "remove prod.howdah pg3 --etcd-to lb1"},
        {.name = "decommission", .id = TaskId::Decommission, .title = QT_TR_NOOP("Decommission cluster"),
         .runTitle = QT_TR_NOOP("Decommissioning"), .reach = Hosts, .runsAtStandbySite = true,
         .command = "decommission", .group = removal,
         .examples = "decommission prod.howdah --dry-run\n"
                     "decommission prod.howdah --confirm prod"},

        {.name = "show-setting", .id = TaskId::ShowSetting, .title = QT_TR_NOOP("Show setting")},
    };
}
// clang-format on

template <typename Predicate> const TaskRow &firstTaskRow(const Predicate &matches)
{
    static const TaskRow none;
    const std::span<const TaskRow> rows = taskTable();
    const auto found = std::ranges::find_if(rows, matches);
    return found == rows.end() ? none : *found;
}

} // namespace

std::span<const TaskRow> taskTable()
{
    static const std::vector<TaskRow> rows = TaskText::rows();
    return rows;
}

const TaskRow &taskRow(TaskId id)
{
    return firstTaskRow([id](const TaskRow &row) { return id != TaskId::None && row.id == id; });
}

const TaskRow &taskRow(QStringView name)
{
    return firstTaskRow([name](const TaskRow &row) { return name == QLatin1String(row.name); });
}

QString taskTitle(TaskId id)
{
    return TaskText::tr(taskRow(id).title);
}

QString runTitle(const QString &name, const QString &member)
{
    const char *title = taskRow(name).runTitle;
    return *title == '\0' ? TaskText::tr("Operation “%1”").arg(name)
                          : TaskText::tr(title).replace(QStringLiteral("%1"), member);
}

Advice taskCommand(TaskId id, QAnyStringView arguments, const QString &subject)
{
    QString line = QStringLiteral("howdahctl ") + QLatin1String(taskRow(id).command);
    if (const QString text = arguments.toString(); !text.isEmpty())
        line += u' ' + (subject.isEmpty() ? text : QString(text).replace(QStringLiteral("%1"), subject));
    Advice command = line;
    command.tasks.push_back({id, subject, line});
    return command;
}

Advice withCommand(const QString &sentence, const Advice &command)
{
    return joinAdvice({sentence, advise(TaskText::tr("Run %1."), {command})});
}

QString withoutCommand(const Advice &advice)
{
    const QString suffix = advice.tasks.empty() ? QString() : u' ' + withCommand({}, advice.tasks.back().command);
    return advice.endsWith(suffix) ? advice.chopped(suffix.size()) : advice.left(advice.size());
}

Advice joinAdvice(const std::vector<Advice> &parts, QChar separator)
{
    Advice joined;
    for (const Advice &part : parts) {
        if (!joined.isEmpty() && !part.isEmpty())
            joined += separator;
        joined += part;
        joined.tasks.insert(joined.tasks.end(), part.tasks.begin(), part.tasks.end());
    }
    return joined;
}

} // namespace howdah
