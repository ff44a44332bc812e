#include "app/howdahctl/commands/operation_commands.h"

#include "app/howdahctl/commands/drill/drill_command.h"
#include "app/howdahctl/commands/incident_commands.h"
#include "app/howdahctl/commands/operate.h"
#include "app/howdahctl/commands/restore_point_command.h"
#include "app/howdahctl/commands/revert_command.h"
#include "app/howdahctl/commands/verify_command.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/time_argument.h"
#include "core/project/services.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace howdah::ctl {

namespace {

/// "postgresql.parameters.work_mem=64MB" as a nested object; the value is JSON where it can be, else text.
bool addSetting(QJsonObject &into, const QString &setting)
{
    const qsizetype equals = setting.indexOf(QLatin1Char('='));
    QStringList path = setting.left(equals).split(QLatin1Char('.'));
    // A parameter of an extension has a dot in its name: auto_explain.log_min_duration.
    if (path.size() > 3 && path[0] == QLatin1String("postgresql") && path[1] == QLatin1String("parameters"))
        path = {path[0], path[1], path.mid(2).join(QLatin1Char('.'))};
    if (equals <= 0 || path.contains(QString()))
        return false;
    const QString text = setting.mid(equals + 1);
    const QJsonDocument parsed = QJsonDocument::fromJson('[' + text.toUtf8() + ']');
    QJsonValue value = parsed.isArray() && parsed.array().size() == 1 ? parsed.array().at(0) : QJsonValue(text);
    for (auto key = path.crbegin(); key + 1 != path.crend(); ++key)
        value = QJsonObject{{*key, value}};
    // Two settings below one key share it.
    std::function<void(QJsonObject &, const QString &, const QJsonValue &)> merge =
        [&](QJsonObject &target, const QString &key, const QJsonValue &what) {
            if (!what.isObject() || !target.value(key).isObject()) {
                target.insert(key, what);
                return;
            }
            QJsonObject inner = target.value(key).toObject();
            const QJsonObject added = what.toObject();
            for (auto it = added.begin(); it != added.end(); ++it)
                merge(inner, it.key(), it.value());
            target.insert(key, inner);
        };
    merge(into, path.front(), value);
    return true;
}

int changeConfig(const CommonOptions &common, const OperationArguments &given)
{
    QJsonObject changes;
    for (const QString &setting : given.settings) {
        if (!addSetting(changes, setting)) {
            tell(QStringLiteral("howdahctl: invalid setting \"%1\": expected KEY=VALUE").arg(setting));
            return UsageError;
        }
    }
    return operate(common, PatchConfig{changes});
}

std::vector<std::string> serviceNames()
{
    std::vector<std::string> names;
    names.reserve(clusterServices().size());
    for (const ClusterService &service : clusterServices())
        names.emplace_back(service.name);
    return names;
}

} // namespace

OperationCommands::OperationCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
    : app_(app), arguments_(arguments), common_(common), code_(code)
{
    addLeadership();
    addMembers();
    addCluster();
    addServices();
    addRecords();
}

CLI::App *OperationCommands::add(const char *name, const char *help)
{
    CLI::App *command = app_.add_subcommand(name, help);
    arguments_.commonWithOutput(command, common_);
    return command;
}

void OperationCommands::agreeing(CLI::App *command)
{
    command->add_flag("-y,--yes", common_.assumeYes, "Do not ask for confirmation");
    arguments_.workflow(command, common_);
}

void OperationCommands::run(const Operation &operation)
{
    code_ = operate(common_, operation);
}

void OperationCommands::addLeadership()
{
    CLI::App *switchover = add("switchover", "Planned switchover: make a replica the leader without data loss");
    arguments_.text(switchover, "member", given_.candidate, "Replica to promote (default: the best candidate)",
                    memberKind);
    arguments_.text(switchover, "--candidate", given_.candidate, "The same as the argument member", memberKind)
        ->excludes("member");
    arguments_.text(switchover, "--at", given_.at, "Schedule the operation for this time (ISO 8601 with time zone)",
                    timeKind);
    switchover->add_flag("--cancel", given_.cancel, "Cancel the scheduled operation");
    arguments_.text(switchover, "--confirm", common_.confirm,
                    "Cluster name, to confirm the loss of a logical replication slot", clusterKind);
    agreeing(switchover);
    switchover->callback([this] {
        if (given_.cancel)
            return run(CancelSwitchover{});
        if (const auto at = timeOf(given_.at))
            run(Switchover{given_.candidate, *at});
        else
            code_ = UsageError;
    });

    CLI::App *failover = add("failover", "Manual failover: promote a replica when the leader is lost (may lose data)");
    CLI::Option *candidate = arguments_.text(failover, "candidate", given_.candidate, "Member to promote", memberKind);
    arguments_.text(failover, "--candidate", given_.candidate, "The same as the argument candidate", memberKind)
        ->excludes(candidate);
    arguments_.text(failover, "--confirm", common_.confirm, "Cluster name, to confirm possible data loss", clusterKind);
    arguments_.workflow(failover, common_);
    failover->callback([this] {
        if (given_.candidate.isEmpty())
            throw CLI::RequiredError("candidate");
        run(Failover{given_.candidate});
    });
    addDrillCommand(app_, arguments_, common_, code_);
}

void OperationCommands::addMembers()
{
    CLI::App *restart = add("restart", "Restart PostgreSQL on one member, or run a rolling restart");
    CLI::Option *one = arguments_.text(restart, "member", given_.member, "Member name", memberKind);
    CLI::Option *several =
        arguments_
            .text(restart, "--role", given_.role, "Rolling restart of all replicas (replica) or all members (any)")
            ->check(CLI::IsMember({"replica", "any"}))
            ->excludes(one);
    restart
        ->add_flag("--in-place", given_.inPlace,
                   "With --role any: restart the leader, instead of switching over, if it has a pending restart")
        ->needs(several);
    restart->add_flag("--pending", given_.onlyPending, "Restart only members with a pending restart");
    arguments_.text(restart, "--at", given_.at, "Schedule the operation for this time (ISO 8601 with time zone)",
                    timeKind);
    restart->add_flag("--cancel", given_.cancel, "Cancel the scheduled operation");
    arguments_.text(restart, "--confirm", common_.confirm,
                    "Cluster name, to confirm a restart after which the service may not return", clusterKind);
    agreeing(restart);
    several->excludes(restart->get_option("--at"))->excludes(restart->get_option("--cancel"));
    restart->callback([this] {
        if (!given_.role.isEmpty())
            return run(RollingRestart{given_.role == QLatin1String("any") ? RollingRestart::Of::All
                                                                          : RollingRestart::Of::Replicas,
                                      given_.onlyPending, given_.inPlace});
        if (given_.member.isEmpty())
            throw CLI::RequiredError("member or --role");
        if (given_.cancel)
            return run(CancelRestart{given_.member});
        if (const auto at = timeOf(given_.at))
            run(Restart{given_.member, given_.onlyPending, *at});
        else
            code_ = UsageError;
    });

    CLI::App *reload = add("reload", "Reload the configuration of a member");
    arguments_.text(reload, "member", given_.member, "Member name", memberKind)->required();
    agreeing(reload);
    reload->callback([this] { run(Reload{given_.member}); });

    CLI::App *reinit = add("reinit", "Reinitialize a replica");
    arguments_.text(reinit, "member", given_.member, "Member name", memberKind)->required();
    agreeing(reinit);
    reinit->add_flag("--overwrite,--delete-data", given_.overwrite,
                     "Overwrite the old data directory, which is faster and needs no extra disk space (default: rename "
                     "and keep it)");
    reinit->add_flag("--from-leader", given_.fromLeader,
                     "With --overwrite: copy from the leader instead of a backup (Patroni 4.1 or later)");
    arguments_.text(reinit, "--confirm", common_.confirm,
                    "With --overwrite: member name, to confirm the loss of its data", clusterKind);
    reinit->callback([this] { run(Reinitialize{given_.member, given_.overwrite, given_.fromLeader}); });
}

void OperationCommands::addCluster()
{
    CLI::App *pause = add("pause", "Enter maintenance mode: pause automatic failover");
    agreeing(pause);
    pause->callback([this] { run(Pause{}); });
    CLI::App *resume = add("resume", "Leave maintenance mode: resume automatic failover");
    agreeing(resume);
    arguments_.text(resume, "--confirm", common_.confirm,
                    "Cluster name, to discard the commits of a second writable member", clusterKind);
    resume->callback([this] { run(Resume{}); });

    CLI::App *release =
        add("release-slots", "Release logical replication slots that a restore, upgrade or rollback has withheld");
    release->add_option("slot", given_.slotNames, "Slots to release (default: all)")->type_name("SLOT");
    agreeing(release);
    release->footer("Reset each consumer first. One that resumes from its old position skips rows without an error.");
    release->callback([this] {
        ReleaseSlots order;
        for (const std::string &name : given_.slotNames)
            order.names << QString::fromStdString(name);
        run(order);
    });

    CLI::App *config = add("config", "Show or change Patroni's dynamic configuration");
    config->add_option_function<std::vector<std::string>>(
        "--set",
        [this](const std::vector<std::string> &settings) {
            for (const std::string &setting : settings)
                given_.settings << QString::fromStdString(setting);
        },
        "Set KEY=VALUE; use dots for nested keys, and null to remove a key (can be repeated)");
    arguments_.text(config, "--confirm", common_.confirm,
                    "Cluster name, to confirm a value with which client transactions fail", clusterKind);
    agreeing(config);
    config->footer("The next deployment reverts any setting that the project specifies or Howdah computes. Change "
                   "those in the project file.");
    config->callback(
        [this] { code_ = given_.settings.isEmpty() ? showConfig(common_) : changeConfig(common_, given_); });
}

void OperationCommands::addServices()
{
    for (const bool starts : {true, false}) {
        CLI::App *order = starts
                              ? add("start", "Start a service on a host")
                              : add("stop", "Stop a service on a host until you start it, deploy, or the host reboots");
        arguments_.text(order, "host", given_.member, "Host name", hostKind)->required();
        arguments_.text(order, "service", given_.source, "Service; patroni includes PostgreSQL")
            ->required()
            ->check(CLI::IsMember(serviceNames()));
        if (!starts)
            arguments_.text(order, "--confirm", common_.confirm,
                            "Cluster name, to confirm an outage or the loss of a logical replication slot",
                            clusterKind);
        agreeing(order);
        order->callback([this, starts] { run(ServiceOrder{given_.member, findService(given_.source)->id, starts}); });
    }
}

void OperationCommands::addRecords()
{
    CLI::App *backup = add("backup", "Take a backup now and wait for it to finish");
    agreeing(backup); // to nothing: it is how every other operation is called in a script
    arguments_.text(backup, "--type", given_.backupType, "Backup type: full, diff or incr (default: full)")
        ->check(CLI::IsMember({"full", "diff", "incr"}));
    backup->add_option("--repo", given_.backupRepository, "Repository: 1, or 2 for backup.second (default: 1)")
        ->check(CLI::Range(1, 2));
    backup->callback([this] { code_ = makeBackup(common_, given_.backupType, given_.backupRepository); });
    addRestorePointCommand(app_, arguments_, common_, code_);
    addVerifyCommand(app_, arguments_, common_, code_);

    CLI::App *logs = app_.add_subcommand("logs", "Show the log of a service on a host");
    arguments_.common(logs, common_);
    arguments_.text(logs, "host", given_.member, "Host name", hostKind)->required();
    arguments_.text(logs, "service", given_.source, "Service (default: patroni)")->check(CLI::IsMember(serviceNames()));
    arguments_.text(logs, "--of", given_.source, "The same as the argument service")
        ->check(CLI::IsMember(serviceNames()))
        ->excludes("service");
    logs->add_option("-n,--lines", given_.lines, "Number of most recent lines to show (default: 200)")
        ->check(CLI::Range(1, 100000));
    logs->add_flag("-f,--follow", given_.follow, "Follow the log until Ctrl-C");
    logs->callback([this] { code_ = showLogs(common_, given_.member, given_.source, given_.lines, given_.follow); });

    CLI::App *history =
        add("history", "Show the incidents, what each deployment changed, and when each timeline ended");
    CLI::Option *losses =
        history->add_flag("--losses", given_.listsLosses, "List the transactions that each failover has lost");
    CLI::Option *revisions = history
                                 ->add_flag("--revisions", given_.listsRevisions,
                                            "Show only the deployments; works while the cluster is down")
                                 ->excludes(losses);
    CLI::Option *incidents = history->add_flag("--incidents")
                                 ->description("Show only the failovers, outages and restarts of the last 30 days")
                                 ->excludes(losses, revisions);
    CLI::Option *acknowledge = history->add_flag("--acknowledge")
                                   ->description("Acknowledge lost transactions, which ends their alert for all users")
                                   ->excludes(losses, revisions, incidents);
    history->footer("With -o json, prints the timelines, or what the option selects.");
    history->callback([this, incidents, acknowledge] {
        code_ = *acknowledge            ? acknowledgeLosses(common_)
                : *incidents            ? showIncidents(common_)
                : given_.listsRevisions ? showRevisions(common_)
                                        : showHistory(common_, given_.listsLosses);
    });
}

} // namespace howdah::ctl
