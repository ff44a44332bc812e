#include "app/howdahctl/arguments.h"
#include "app/howdahctl/command_guide.h"
#include "app/howdahctl/command_line.h"
#include "app/howdahctl/commands/adopt_commands.h"
#include "app/howdahctl/commands/operation_commands.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/own_usage.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"
#include "app/howdahctl/time_argument.h"

#include "core/project/near_words.h"
#include "core/recovery/recovery_picture.h"
#include "core/secrets/memory_dump.h"

#include <CLI/CLI.hpp>
#include <QCoreApplication>

using namespace howdah::ctl;

namespace {

/// Help and version are no errors. To CLI11 a word that is no command is a missing command.
int tellUsage(const CLI::App &app, const CLI::ParseError &error, const QString &first)
{
    if (error.get_exit_code() == 0)
        return app.exit(error);
    QStringList commands;
    for (const CLI::App *command : app.get_subcommands([](const CLI::App *) { return true; }))
        commands << QString::fromStdString(command->get_name());
    if (first.isEmpty() || first.startsWith(QLatin1Char('-')) || commands.contains(first)) {
        app.exit(error);
        return UsageError;
    }
    const QString near = howdah::nearestWord(first, commands);
    return report({howdah::ErrorKind::Usage,
                   QStringLiteral("there is no command \"%1\"").arg(first),
                   near.isEmpty() ? QStringLiteral("howdahctl --help lists them")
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

    CLI::App app{"Deploys and tends a highly available PostgreSQL cluster on your own hosts.", "howdahctl"};
    app.set_version_flag("--version", std::string("howdahctl ") + HOWDAH_VERSION);
    app.require_subcommand(1);
    app.footer("Exit codes: 0 done, 1 failed or not healthy, 2 usage, project file or not agreed, 3 a host cannot be "
               "reached or a login is\n"
               "missing, 4 refused before any change, 5 not as planned after the run, 6 something to do (plan --check, "
               "recover, restore),\n"
               "130 interrupted.");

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

    CLI::App *ping = app.add_subcommand("ping", "Log in to every host and say what it is");
    arguments.common(ping, common);
    ping->callback([&] { code = runPing(common); });

    CLI::App *check = app.add_subcommand(
        "check", "Validate the project, and ask the hosts whether it can be deployed; changes nothing");
    arguments.commonWithOutput(check, common);
    check->add_flag("--offline", offline, "The project file alone");
    check->footer(
        "Looks at every host before anything is changed: login, system, clocks, ports, disks, packages, what the plan "
        "would refuse,\n"
        "whether the hosts reach each other and their package sources, and whether the bucket can be used.\n"
        "Exit codes: 0 nothing in the way, 1 a host has a problem, 2 the project has one, 3 a host did not answer.");
    check->callback([&] { code = runCheck(common, !offline); });

    CLI::App *plan = app.add_subcommand("plan", "Show every step that a deploy would run now");
    arguments.commonWithOutput(plan, common);
    plan->add_flag("--diff", planOptions.diff, "With every command and file");
    plan->add_flag("--check", planOptions.check, "Exit with 6 when there is something to do");
    plan->callback([&] { code = runPlan(common, planOptions); });

    CLI::App *deploy = app.add_subcommand("deploy", "Bring the hosts to what the project wants");
    arguments.common(deploy, common);
    deploy->add_flag("-y,--yes", common.assumeYes, "Agree to the plan beforehand");
    arguments.workflow(deploy, common);
    deploy->add_flag_callback(
        "--renew-certificates", [&] { deployOptions.renew.emplace(); }, "As renew without --host");
    arguments.text(
        deploy, "--confirm", common.confirm,
        "The cluster's name: agrees to the plan, and to the loss of what disks hold that the project allows to wipe",
        clusterKind);
    deploy->callback([&] { code = runDeploy(common, deployOptions); });

    const auto asForDeploy = [&](CLI::App *command) {
        command->add_flag("-y,--yes", common.assumeYes, "Agree to the plan beforehand");
        arguments.workflow(command, common);
        arguments.text(command, "--confirm", common.confirm, "As for deploy", clusterKind);
    };

    std::vector<std::string> what;
    CLI::App *rotate = app.add_subcommand("rotate", "Give the cluster new passwords, and bring them to every host");
    arguments.common(rotate, common);
    rotate->add_option("secret", what, "Names of secrets, as \"database-owner/app\"")->type_name(secretKind);
    rotate->add_flag("--typed", deployOptions.typed, "Ask for the new ones instead of generating them");
    asForDeploy(rotate);
    rotate->footer("Without a name: those that nobody but the cluster itself uses (postgres, replicator, rewinder, and "
                   "Patroni's REST API).\n"
                   "Everything else that the project wants is deployed with them. When it is cut, deploy finishes it.");
    rotate->callback([&] {
        deployOptions.rotate.emplace();
        for (const std::string &name : what)
            *deployOptions.rotate << QString::fromStdString(name);
        code = runDeploy(common, deployOptions);
    });

    std::vector<std::string> hosts;
    CLI::App *renew =
        app.add_subcommand("renew", "Give the hosts new keys and certificates; the old ones open nothing any more");
    arguments.common(renew, common);
    renew->add_option("--host", hosts, "This host alone; may be given again")->type_name(hostKind);
    renew
        ->add_flag("--authority", deployOptions.changeAuthority,
                   "Change the cluster's CA: in three steps, each a run of its own, without an outage")
        ->excludes("--host");
    asForDeploy(renew);
    renew->footer(
        "Everything else that the project wants is deployed with them. When it is cut, deploy finishes it.\n"
        "etcd is restarted on one host after the other, so that nobody keeps a connection with an old certificate.");
    renew->callback([&] {
        if (!deployOptions.changeAuthority)
            deployOptions.renew.emplace();
        for (const std::string &name : hosts)
            *deployOptions.renew << QString::fromStdString(name);
        code = runDeploy(common, deployOptions);
    });

    CLI::App *update =
        app.add_subcommand("update", "Bring a running cluster to the newest packages, one host after another");
    arguments.common(update, common);
    update->add_flag("--check", common.onlyCheck, "Only say what there is to update (exit code 6)");
    update->add_flag("--system", updateOptions.system,
                     "All packages of the hosts, and a reboot where one is needed and os.allow_reboot lets it");
    arguments.text(update, "--at", updateOptions.at,
                   "Agree now, and begin then: 02:00, 2026-05-01T02:00+02:00. This command waits", timeKind);
    arguments.text(update, "--until", updateOptions.until,
                   "Begin no further host after this time (exit code 6 if some are left)", timeKind);
    update->add_flag("-y,--yes", common.assumeYes, "Agree to the plan beforehand");
    arguments.workflow(update, common);
    update->footer("PostgreSQL, its extensions, Patroni, etcd, HAProxy and pgBackRest. The leader comes last, after it "
                   "has handed over: writers "
                   "are\ninterrupted once, for some seconds. Whatever stops it, the same command goes on.");
    update->callback([&] { code = runUpdate(common, updateOptions); });

    CLI::App *status = app.add_subcommand("status", "Show the cluster as it is");
    arguments.commonWithOutput(status, common);
    status->add_flag("-w,--watch", statusOptions.watch, "Again every two seconds");
    status->callback([&] { code = runStatus(common, statusOptions); });

    ConnectOptions connectOptions;
    CLI::App *connect = app.add_subcommand("connect", "Say how a program connects to the cluster; asks no host");
    arguments.common(connect, common);
    arguments.text(connect, "--database", connectOptions.database, "One of the project's; without it the first",
                   databaseKind);
    arguments.text(connect, "--for", connectOptions.form, "psql, uri (libpq), jdbc, npgsql (.NET) or psycopg (Python)")
        ->check(CLI::IsMember({"psql", "uri", "jdbc", "npgsql", "psycopg"}));
    connect->add_flag("--read-only", connectOptions.readOnly, "From the replicas");
    arguments.text(connect, "--ca", connectOptions.authority,
                   "Also write the CA's certificate here, by which clients know the servers", fileKind);
    connect->footer("The password is in the keychain, or in the file that --secrets names: database-owner/OWNER.");
    connect->callback([&] { code = runConnect(common, connectOptions); });

    ActivityOptions activityOptions;
    CLI::App *activity = app.add_subcommand("activity", "Show what the sessions of a member do, and who blocks whom");
    arguments.commonWithOutput(activity, common);
    arguments.text(activity, "member", activityOptions.member, "Which one; without it the leader", memberKind);
    CLI::Option *cancel = activity->add_option("--cancel", activityOptions.cancel, "End what this session (PID) does")
                              ->check(CLI::PositiveNumber);
    activity->add_option("--terminate", activityOptions.terminate, "End this session (PID)")
        ->check(CLI::PositiveNumber)
        ->excludes(cancel);
    activity->add_flag("--queries", activityOptions.queries, "The queries that took most time, by pg_stat_statements")
        ->excludes("--cancel", "--terminate");
    activity->add_flag("-y,--yes", common.assumeYes, "Agree beforehand");
    activity->callback([&] { code = runActivity(common, activityOptions); });

    int days = 90;
    CLI::App *audit = app.add_subcommand("report", "Print a report for audits, as one page of HTML; changes nothing");
    arguments.common(audit, common);
    audit->add_option("--days", days, "What happened in so many days; else 90")->check(CLI::Range(1, 3660));
    audit->footer(
        "Members, versions, certificates, backups, restores, alerts, settings, and who did what from this computer.\n"
        "Exit codes: 0 printed, 3 printed without what a host that did not answer would have told.");
    audit->callback([&] { code = runReport(common, days); });

    CLI::App *recover =
        app.add_subcommand("recover", "Look at a cluster that is down, and bring it back in the right order");
    arguments.commonWithOutput(recover, common);
    arguments.workflow(recover, common);
    recover->add_flag("-y,--yes", common.assumeYes, "Agree to the steps beforehand");
    arguments.text(recover, "--confirm", common.confirm, "The cluster's name: agrees to what may be lost", clusterKind);
    recover->footer(
        "Reads, before anything is started, the control data and the WAL of every member and the data of every\n"
        "etcd voter. The newest member goes first; one with another cluster's data never. When etcd has lost its\n"
        "quorum for good, it is made anew from the voter that got farthest; what is replaced is kept beside it.\n"
        "Nothing is changed before you agree: when asked, with --yes where nothing can be lost, or with --confirm.\n"
        "Exit codes: 0 nothing to do or done, 4 refused, 5 the cluster serves and something is left open,\n"
        "6 there is something to do.");
    recover->callback([&] { code = runRecover(common); });

    howdah::RestoreOrder order;
    QString moment;
    CLI::App *restore = app.add_subcommand("restore", "Take the cluster back to a moment, or make a copy as of then");
    arguments.commonWithOutput(restore, common);
    arguments.workflow(restore, common);
    arguments.text(restore, "--to", moment, "The moment (ISO 8601 with its zone)", timeKind)->required();
    arguments.text(restore, "--on", order.on, "The member that makes the copy; without it whoever has most room",
                   memberKind);
    restore->add_option("--timeline", order.timeline, "Along this one, where an earlier restore left a branch behind")
        ->check(CLI::PositiveNumber);
    restore->add_flag("--only-copy", order.onlyCopy, "A copy beside the data of that member, and nothing else");
    restore->add_flag("-y,--yes", common.assumeYes, "Agree to a copy beforehand");
    arguments.text(restore, "--confirm", common.confirm,
                   "The cluster's name: agrees to the loss of what was written since", clusterKind);
    restore->footer(
        "Restores a copy beside the data of one member while the cluster serves on. When it has reached the moment, "
        "the\n"
        "copy takes the place of the data, is backed up, and the other members are copied from it. What they had is\n"
        "renamed and kept. Nothing is changed before you agree: when asked, with --confirm, or, to a copy, with "
        "--yes.\n"
        "Exit codes: 0 done, 4 refused, 5 the cluster serves and something is left open, 6 not agreed.");
    restore->callback([&] {
        const std::optional<QDateTime> to = timeOf(moment);
        order.to = to.value_or(QDateTime()).toUTC();
        code = to ? runRestore(common, order) : UsageError;
    });

    const OperationCommands operations(app, arguments, common, code);
    AdoptCommands adoption(app, arguments, common, code);

    QString inventory;
    std::vector<std::string> further;
    CLI::App *importing = app.add_subcommand("import", "Make a project file of an Ansible inventory or a patroni.yml");
    arguments.text(importing, "hosts", inventory, "An inventory (hosts.cfg, pigsty.yml), or a patroni.yml", fileKind)
        ->required();
    importing->add_option("vars", further, "What goes with it: variables, or what `patronictl list` prints")
        ->type_name(fileKind);
    arguments.text(importing, "-o,--output", importOptions.output, "Project file to write", projectKind)->required();
    arguments.text(importing, "--cluster", importOptions.cluster, "The cluster to take, where the files hold several");
    arguments.text(importing, "--secrets", importOptions.secretsFile,
                   "File to write with the passwords and keys that were found (JSON, mode 0600)", fileKind);
    importing->footer(
        "Reads the files of the pg-patroni-backrest playbook, of autobase (postgresql_cluster) and of pigsty, and "
        "says what it left out.\n"
        "group_vars and host_vars beside an inventory are found. Nothing on any host is asked or changed.");
    importing->callback([&] {
        importOptions.files << inventory;
        for (const std::string &file : further)
            importOptions.files << QString::fromStdString(file);
        code = runImport(importOptions);
    });

    CLI::App *create = app.add_subcommand("new", "Write a project file to start from");
    arguments.text(create, "file", newFile, "Project file to write", projectKind)->required();
    create->callback([&] { code = runNew(newFile); });

    addCommandGuide(app);
    if (howdah::usage::answers(usageOf(app), namesInProject))
        return Success;
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError &error) {
        return tellUsage(app, error, argc > 1 ? QString::fromLocal8Bit(argv[1]) : QString());
    }
    return wasInterrupted() ? Interrupted : code;
}
