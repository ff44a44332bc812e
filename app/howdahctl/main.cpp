#include "app/howdahctl/arguments.h"
#include "app/howdahctl/command_guide.h"
#include "app/howdahctl/command_line.h"
#include "app/howdahctl/command_words.h"
#include "app/howdahctl/commands/adopt_commands.h"
#include "app/howdahctl/commands/clone_command.h"
#include "app/howdahctl/commands/copies_command.h"
#include "app/howdahctl/commands/kit_commands.h"
#include "app/howdahctl/commands/manual_command.h"
#include "app/howdahctl/commands/monitoring_commands.h"
#include "app/howdahctl/commands/nagios_check.h"
#include "app/howdahctl/commands/operation_commands.h"
#include "app/howdahctl/commands/pull_command.h"
#include "app/howdahctl/commands/removal_commands.h"
#include "app/howdahctl/commands/restore_command.h"
#include "app/howdahctl/commands/support_bundle_command.h"
#include "app/howdahctl/commands/tables_command.h"
#include "app/howdahctl/commands/upgrade/upgrade_command.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/own_usage.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"

#include "app/howdahctl/commands/company_commands.h"
#include "app/howdahctl/commands/host_commands.h"
#include "app/howdahctl/commands/migrate_command.h"
#include "app/howdahctl/commands/site_command.h"
#include "app/howdahctl/commands/user_commands.h"
#include "app/howdahctl/commands/vacuum_command.h"
#include "core/project/file/project_schema.h"
#include "core/project/near_words.h"
#include "core/secrets/memory_dump.h"

#include <CLI/CLI.hpp>
#include <QCoreApplication>
#include <QJsonDocument>

using namespace howdah::ctl;

namespace {

/// Help and version are no errors. To CLI11 a word that is no command is a missing command.
int tellUsage(const CLI::App &app, const CLI::ParseError &error, const QStringList &words)
{
    const QString first = words.value(0);
    QStringList commands;
    for (const CLI::App *command : app.get_subcommands([](const CLI::App *) { return true; }))
        commands << QString::fromStdString(command->get_name());
    const bool isKnown = first.isEmpty() || first.startsWith(QLatin1Char('-')) || commands.contains(first);
    if (error.get_exit_code() == 0 && (isKnown || QCoreApplication::arguments().value(1) != u"help"))
        return app.exit(error);
    if (QCoreApplication::arguments().contains(QLatin1String("--nagios")))
        return reportToNagios({howdah::ErrorKind::Usage,
                               QString::fromLocal8Bit(error.what()),
                               QStringLiteral("see howdahctl status --help"),
                               {}});
    if (isKnown) {
        if (const QString suggestion = optionSuggestion(usageOf(app), words); !suggestion.isEmpty())
            tell(QStringLiteral("howdahctl: ") + suggestion);
        app.exit(error);
        setJsonError({howdah::ErrorKind::Usage, QString::fromLocal8Bit(error.what()), {}, {}});
        return UsageError;
    }
    const QString near = howdah::nearestWord(first, commands);
    return report({howdah::ErrorKind::Usage,
                   QStringLiteral("unknown command \"%1\"").arg(first),
                   near.isEmpty() ? QStringLiteral("run howdahctl --help for a list of commands")
                                  : QStringLiteral("did you mean \"%1\"?").arg(near),
                   {}});
}

} // namespace

int main(int argc, char **argv)
{
    howdah::forbidMemoryDumps();
    const QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("howdahctl"));
    QCoreApplication::setApplicationVersion(QStringLiteral(HOWDAH_VERSION));

    CLI::App app{"Deploy and operate a highly available PostgreSQL cluster on your own hosts.", "howdahctl"};
    app.set_version_flag("--version", std::string("howdahctl ") + HOWDAH_VERSION);
    app.require_subcommand(1);
    app.footer(
        "Exit codes: 0 success, 1 failed or not healthy, 2 usage error, invalid project file or not confirmed,\n3 host "
        "unreachable or credentials missing, 4 refused before any change, 5 result differs from the plan,\n6 changes "
        "pending (plan --check, update, recover, restore, --dry-run), 130 interrupted.");

    Arguments arguments;
    CommonOptions common;
    PlanOptions planOptions;
    DeployOptions deployOptions;
    StatusOptions statusOptions;
    UpdateOptions updateOptions;
    ImportOptions importOptions;
    QString newFile;
    bool offline = false;
    int code = 0;

    CLI::App *ping =
        app.add_subcommand("ping", "Test the SSH login to every host and show its OS, cores and clock skew");
    arguments.commonWithOutput(ping, common);
    ping->callback([&] { code = runPing(common); });

    CLI::App *check =
        app.add_subcommand("check", "Validate the project and run the preflight checks on the hosts (changes nothing)");
    arguments.commonWithOutput(check, common);
    check->add_flag("--offline", offline, "Only validate the project file; do not contact the hosts");
    check->footer(
        "The preflight checks cover each host's login, operating system, clock, ports, disks and packages, blockers in "
        "the plan,\nconnectivity between the hosts and to their package repositories, and access to the backup "
        "bucket.\nExit codes: 0 no problems, 1 problem on a host, 2 problem in the project, 3 a host is unreachable.");
    check->callback([&] { code = runCheck(common, !offline); });

    CLI::App *plan = app.add_subcommand("plan", "Dry run of a deployment: show the steps that deploy would run now");
    arguments.commonWithOutput(plan, common);
    plan->add_flag("--diff", planOptions.diff, "Also show every command and file diff");
    plan->add_flag("--full", common.full, "As --diff, and also print the scripts and programs, once each");
    plan->add_flag("--check", planOptions.check, "Exit with code 6 if changes are pending (configuration drift)");
    plan->add_flag("--overwrite", common.overwrite, "Show the plan of deploy --overwrite");
    plan->callback([&] { code = runPlan(common, planOptions); });

    CLI::App *deploy = app.add_subcommand("deploy", "Deploy the cluster, or apply project changes to it");
    arguments.commonWithOutput(deploy, common);
    deploy->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.workflow(deploy, common);
    deploy->add_flag_callback(
        "--renew-certificates", [&] { deployOptions.renew.emplace(); },
        "Also renew the keys and certificates of all hosts (same as renew without --host)");
    arguments.text(
        deploy, "--confirm", common.confirm,
        "Cluster name, to confirm the plan and every loss that it lists, such as a wiped disk or a former default",
        clusterKind);
    deploy->add_flag("--overwrite", common.overwrite,
                     "Deploy even if that undoes later deployments of other users, or restores a rotated password");
    addPeerOptions(deploy, arguments, deployOptions.peer);
    deploy->callback([&] { code = runDeployWithPeer(common, deployOptions); });

    const auto asForDeploy = [&](CLI::App *command) {
        command->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
        arguments.workflow(command, common);
        arguments.text(command, "--confirm", common.confirm, "Cluster name, to confirm the plan and any disk wipe",
                       clusterKind);
        addPeerOptions(command, arguments, deployOptions.peer);
    };

    CLI::App *revert =
        app.add_subcommand("revert", "Put the settings of an earlier revision into the project, and deploy it");
    arguments.commonWithOutput(revert, common);
    int revision = 0;
    revert->add_option("--to", revision, "Revision, as listed by history (default: the one before the latest)")
        ->check(CLI::Range(1, std::numeric_limits<int>::max()));
    arguments.text(revert, "--setting", deployOptions.revertedSetting,
                   "Revert only this key (default revision: the one before its last change)");
    asForDeploy(revert);
    revert->footer(
        "Lists what it cannot undo, and changes the project file only after you confirm. Other pending project "
        "changes are\ndeployed too. If the revert is interrupted, run deploy to finish it: a second revert "
        "would undo the first.");
    revert->callback([&] {
        deployOptions.revertTo = revision;
        code = runDeployWithPeer(common, deployOptions);
    });

    std::vector<std::string> what;
    CLI::App *rotate = app.add_subcommand("rotate", "Rotate the cluster's passwords and deploy them to every host");
    arguments.commonWithOutput(rotate, common);
    rotate->add_option("secret", what, "Secrets to rotate, for example \"database-owner/app\"")->type_name(secretKind);
    rotate->add_flag("--typed", deployOptions.typed, "Prompt for the new passwords instead of generating them");
    arguments
        .text(rotate, "--user", deployOptions.user,
              "Give this user a second login with a new password; both work until --finish")
        ->excludes("secret");
    rotate->add_flag("--finish", deployOptions.finish, "Disable the user's old login, unless it still has sessions")
        ->needs("--user")
        ->excludes("--typed");
    rotate->add_flag("--terminate", deployOptions.terminate, "Disable it even then, and terminate its sessions")
        ->needs("--finish");
    asForDeploy(rotate);
    rotate->footer("By default, rotates the passwords that only the cluster uses (postgres, replicator, rewinder, "
                   "howdah_pooler and Patroni's REST API).\nAll other pending project changes are deployed too. If the "
                   "rotation is "
                   "interrupted, run deploy to finish it.");
    rotate->callback([&] {
        deployOptions.rotate.emplace();
        for (const std::string &name : what)
            *deployOptions.rotate << QString::fromStdString(name);
        code = runDeployWithPeer(common, deployOptions);
    });

    std::vector<std::string> hosts;
    CLI::App *renew =
        app.add_subcommand("renew", "Renew the hosts' TLS keys and certificates, and revoke the old ones");
    arguments.commonWithOutput(renew, common);
    renew->add_option("--host", hosts, "Renew only this host (can be repeated)")->type_name(hostKind);
    renew
        ->add_flag("--authority", deployOptions.changeAuthority,
                   "Rotate the cluster's CA without downtime, in three separate runs; its old key is not needed")
        ->excludes("--host");
    asForDeploy(renew);
    renew->footer("All other pending project changes are deployed too. If the renewal is interrupted, run deploy to "
                  "finish it.\nA rolling restart of etcd closes any connection that still uses an old certificate.");
    renew->callback([&] {
        if (!deployOptions.changeAuthority)
            deployOptions.renew.emplace();
        for (const std::string &name : hosts)
            *deployOptions.renew << QString::fromStdString(name);
        code = runDeployWithPeer(common, deployOptions);
    });

    CLI::App *update = app.add_subcommand("update", "Run a rolling update of the cluster to the latest packages");
    arguments.commonWithOutput(update, common);
    update->add_flag("--check", common.onlyCheck,
                     "Only list the available updates (exits with code 6 if there are any)");
    update->add_flag("--system", updateOptions.system,
                     "Update all operating system packages, and reboot if required and os.allow_reboot permits it");
    arguments.text(update, "--at", updateOptions.at,
                   "Confirm now, then wait and start at this time (for example 02:00 or 2026-05-01T02:00+02:00)",
                   timeKind);
    arguments.text(update, "--until", updateOptions.until,
                   "Do not start updating another host after this time (exits with code 6 if hosts remain)", timeKind);
    update->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.text(update, "--confirm", common.confirm,
                   "Cluster name, to confirm the restart of a service that may not start again", clusterKind);
    arguments.workflow(update, common);
    update->footer("Updates PostgreSQL, its extensions, Patroni, etcd, HAProxy and pgBackRest. The leader is updated "
                   "last, after a\nswitchover that interrupts writes once for a few seconds. If the update stops for "
                   "any reason, run the same\ncommand again to continue.");
    update->callback([&] { code = runUpdate(common, updateOptions); });
    addUpgradeCommand(app, arguments, common, code);

    CLI::App *status = app.add_subcommand("status", "Show cluster health, replication lag, backups and alerts");
    arguments.commonWithOutput(status, common);
    status->add_flag("-w,--watch", statusOptions.watch, "Refresh every two seconds");
    status->add_flag("--nagios", statusOptions.nagios,
                     "Print one line with performance data for Nagios, Icinga or Zabbix, and never prompt");
    status->footer("Exit codes with --nagios: 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN.");
    status->callback([&] {
        code = statusOptions.nagios ? runNagiosCheck(common, statusOptions) : runStatus(common, statusOptions);
    });

    ConnectOptions connectOptions;
    CLI::App *connect = app.add_subcommand("connect", "Print a connection string for applications (contacts no host)");
    arguments.commonWithOutput(connect, common);
    arguments.text(connect, "--database", connectOptions.database,
                   "Database name (default: the first database in the project)", databaseKind);
    arguments
        .text(connect, "--for", connectOptions.form,
              "Format: psql, uri (libpq), jdbc, npgsql (.NET), psycopg (Python), node (node-postgres) or pgx (Go)")
        ->check(CLI::IsMember({"psql", "uri", "jdbc", "npgsql", "psycopg", "node", "pgx"}));
    arguments.text(connect, "--user", connectOptions.user,
                   "User in postgres.users (default: the owner of the database)");
    connect->add_flag("--with-password", connectOptions.withPassword, "Include the password; not with the format psql");
    connect->add_flag("--read-only", connectOptions.readOnly, "Connect to the replicas (read-only)");
    connect->add_flag("--direct", connectOptions.direct, "Bypass the connection pooler, for migrations and pg_dump");
    arguments.text(connect, "--ca", connectOptions.authority,
                   "Also write the CA certificate to this file, so that clients can verify the servers", fileKind);
    connect->footer(
        "The password is stored as database-owner/OWNER in the keychain, or in the file given with --secrets.");
    connect->callback([&] { code = runConnect(common, connectOptions); });

    ActivityOptions activityOptions;
    CLI::App *activity = app.add_subcommand("activity", "Show the active sessions and blocking locks on a member");
    arguments.commonWithOutput(activity, common);
    arguments.text(activity, "member", activityOptions.member, "Member name (default: the leader)", memberKind);
    CLI::Option *cancel =
        activity
            ->add_option("--cancel", activityOptions.cancel, "Cancel the running query of the session with this PID")
            ->check(CLI::PositiveNumber);
    activity->add_option("--terminate", activityOptions.terminate, "Terminate the session with this PID")
        ->check(CLI::PositiveNumber)
        ->excludes(cancel);
    activity
        ->add_flag("--queries", activityOptions.queries, "Show the top queries by total time, from pg_stat_statements")
        ->excludes("--cancel", "--terminate");
    arguments.text(activity, "--around", activityOptions.around, "Compare the queries before and after this time")
        ->type_name("TIME")
        ->needs("--queries");
    activity->add_flag("--idle", activityOptions.idle, "Include idle sessions")->excludes("--queries");
    activity->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    activity->callback([&] { code = runActivity(common, activityOptions); });
    addTablesCommand(app, arguments, common, code);
    addVacuumCommand(app, arguments, common, code);
    addHostCommands(app, arguments, common, code);
    addSupportBundleCommand(app, arguments, common, code);

    int days = 90;
    CLI::App *audit = app.add_subcommand("report", "Print an audit report as a single HTML page (changes nothing)");
    arguments.common(audit, common);
    audit->add_option("--days", days, "Days of event history to include (default: 90)")->check(CLI::Range(1, 3660));
    audit->footer(
        "The report covers members, versions, certificates, backups, restores, alerts, settings and the operations "
        "run\nfrom this computer.\nExit codes: 0 complete report, 3 incomplete report because a host is unreachable.");
    audit->callback([&] { code = runReport(common, days); });

    CLI::App *recover = app.add_subcommand(
        "recover", "Disaster recovery: diagnose a cluster that is down and start it in a safe order");
    arguments.commonWithOutput(recover, common);
    arguments.workflow(recover, common);
    recover->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation, unless data may be lost");
    arguments.text(recover, "--confirm", common.confirm, "Cluster name, to confirm possible data loss", clusterKind);
    recover->footer("Before starting anything, reads the control data and WAL of every member and the data of every "
                    "etcd member.\nThe most advanced member starts first. A member with another cluster's data is "
                    "never started. If etcd has\npermanently lost quorum, it is rebuilt from the most advanced etcd "
                    "member. Replaced data is renamed and kept.\nNothing is changed until you confirm: at the prompt, "
                    "with --yes if no data can be lost, or with --confirm.\nExit codes: 0 recovered or nothing to do, "
                    "4 refused, 5 the cluster accepts connections but problems remain,\n6 recovery steps are pending.");
    recover->callback([&] { code = runRecover(common); });

    RestoreCommand restore(app, arguments, common, code);
    CopiesCommand copies(app, arguments, common, code);
    UserCommands userCommands(app, arguments, common, code);
    CompanyCommands company(app, arguments, common, code);
    MigrateCommand migrate(app, arguments, common, code);
    SiteCommand site(app, arguments, common, code);
    KitCommands kit(app, arguments, common, code);
    MonitoringCommands monitoring(app, arguments, common, code);
    PullCommand pull(app, arguments, common, code);
    CloneCommand clone(app, arguments, common, code);
    const OperationCommands operations(app, arguments, common, code);
    addRemovalCommands(app, arguments, common, code);
    AdoptCommands adoption(app, arguments, common, code);

    QString inventory;
    std::vector<std::string> further;
    CLI::App *importing =
        app.add_subcommand("import", "Import an Ansible inventory or a patroni.yml into a new project file");
    arguments.text(importing, "hosts", inventory, "Ansible inventory (hosts.cfg, pigsty.yml) or patroni.yml", fileKind)
        ->required();
    importing->add_option("vars", further, "Additional files: Ansible variables, or the output of `patronictl list`")
        ->type_name(fileKind);
    arguments.text(importing, "-o,--output", importOptions.output, "Project file to write", projectKind)->required();
    arguments.text(importing, "--cluster", importOptions.cluster, "Cluster to import, if the files define several");
    arguments.text(importing, "--secrets", importOptions.secretsFile,
                   "Write the imported passwords and keys to this file (JSON, mode 0600)", fileKind);
    Arguments::jsonFlag(importing, common);
    importing->footer("Reads the files of the pg-patroni-backrest playbook, autobase (postgresql_cluster) and pigsty, "
                      "and reports\nskipped settings.\ngroup_vars and host_vars next to the inventory are read "
                      "automatically. No host is contacted or changed.");
    importing->callback([&] {
        importOptions.files << inventory;
        for (const std::string &file : further)
            importOptions.files << QString::fromStdString(file);
        code = runImport(common, importOptions);
    });

    CLI::App *create = app.add_subcommand("new", "Create a project file from a template");
    arguments.text(create, "file", newFile, "Project file to write", projectKind)->required();
    QString preset;
    arguments.text(create, "--failover-preset", preset, "Failover timing (default: auto; none: Patroni's defaults)")
        ->check(CLI::IsMember({"auto", "fast", "normal", "patient", "none"}));
    create->callback([&] { code = runNew(newFile, preset); });

    app.add_subcommand("schema", "Print the JSON Schema of project files, for editors and validators")->callback([] {
        print(QString::fromUtf8(QJsonDocument(howdah::projectSchema()).toJson()).trimmed());
    });

    addManualCommand(app, arguments, code);

    addCommandGuide(app);
    const howdah::usage::Command program = usageOf(app);
    if (howdah::usage::answers(program, namesOfKind))
        return Success;
    const QStringList words = inParserOrder(program, QCoreApplication::arguments().mid(1));
    std::vector<std::string> reversed;
    for (auto word = words.crbegin(); word != words.crend(); ++word)
        reversed.push_back(word->toStdString());
    try {
        app.parse(reversed);
    } catch (const CLI::ParseError &error) {
        code = tellUsage(app, error, words);
    }
    if (common.json)
        printJsonResult(code);
    return wasInterrupted() ? Interrupted : code;
}
