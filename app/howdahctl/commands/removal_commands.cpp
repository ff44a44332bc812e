#include "app/howdahctl/commands/removal_commands.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/project_edit.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/project/file/project_file.h"
#include "core/workflow/removal/decommission_workflow.h"
#include "core/workflow/removal/remove_host_workflow.h"

#include <QJsonArray>

namespace howdah::ctl {

namespace {

std::optional<int> previewRemoval(const CommonOptions &common, const Prepared &prepared)
{
    if (!prepared.plan.blocked.empty()) {
        for (const Error &blocker : prepared.plan.blocked)
            report(blocker);
        return BlockedPlan;
    }
    if (prepared.plan.isEmpty())
        return std::nullopt;
    if (!common.assumeYes && common.confirm.isEmpty())
        tell(planText(prepared.plan).trimmed());
    else if (const QString notes = notesText(prepared.plan); !notes.isEmpty())
        tell(notes.trimmed());
    tellForecast(prepared);
    return std::nullopt;
}

int runRemove(const CommonOptions &common, const RemovalOrder &order)
{
    // The project needs to be valid only without the host: next to its replacement, there may be one etcd member too many.
    const Result<Project> project = loadProject(common.projectFile);
    if (const Result<Project> after = project ? projectAfter(*project, order) : project; !after)
        return report(after.error());
    if (const Result<> writable = common.dryRun ? Result<>() : requireWritableProject(common.projectFile); !writable)
        return report(writable.error());
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    RemoveHostWorkflow workflow(order, session->secrets());
    const auto without = [&](const Project &current) { return projectAfter(current, order); };
    const auto conclude = [&](const Prepared &prepared, Outcome outcome) {
        if (const Result<> saved = workflow.isRemoved() ? editProjectFile(common.projectFile, without) : Result<>();
            !saved) {
            outcome.error = saved.error();
            outcome.error->hint =
                QStringLiteral(
                    "%1 has left the cluster, but is still in the project file; fix this, then run remove again")
                    .arg(order.host);
        } else if (workflow.isRemoved() && outcome.error) {
            tell(
                QStringLiteral("%1 was removed and the project file is updated. Run deploy to repeat the verification.")
                    .arg(order.host));
        }
        return concludeSteps(common, prepared, outcome, QStringLiteral("remove"));
    };
    return runWorkflowCommand(*session, workflow,
                              {.preview = [&](const Prepared &prepared) { return previewRemoval(common, prepared); },
                               .conclude = conclude,
                               .secrets = WorkflowCommand::Secrets::Complete});
}

int runDecommission(const CommonOptions &common, bool skipsArchive, bool skipsLostHosts)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    DecommissionWorkflow workflow(skipsArchive, skipsLostHosts);
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) {
        return concludeSteps(common, prepared, outcome, QStringLiteral("decommission"));
    };
    return runWorkflowCommand(
        *session, workflow,
        {.preview = [&](const Prepared &prepared) { return previewRemoval(common, prepared); }, .conclude = conclude});
}

} // namespace

void addRemovalCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto order = std::make_shared<RemovalOrder>();
    CLI::App *remove = app.add_subcommand("remove", "Remove a host from the running cluster and from the project file");
    remove->footer("Stops the member, deploys the project without the host, and removes Howdah's services, firewall "
                   "rules and files\nfrom it. Its data stays. All other pending project changes are deployed too. If "
                   "the removal is interrupted, run\nthe same command again.");
    arguments.commonWithOutput(remove, common);
    arguments.text(remove, "host", order->host, "Host to remove", hostKind)->required();
    CLI::Option *etcdTo =
        arguments.text(remove, "--etcd-to", order->etcdTo, "Move the host's etcd role to this host", hostKind);
    remove->add_flag("--keep-etcd", order->keepsEtcd, "Keep the host in the project as an etcd member only")
        ->excludes(etcdTo);
    remove->add_flag("--unreachable", order->isUnreachable,
                     "Continue if the host is unreachable; its services then stay enabled");
    remove->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.workflow(remove, common);
    remove->callback([order, &common, &code] { code = runRemove(common, *order); });

    const auto skipsArchive = std::make_shared<bool>(false);
    CLI::App *decommission =
        app.add_subcommand("decommission", "Shut the cluster down and remove Howdah's services from its hosts");
    decommission->footer("Stops the cluster, archives the last WAL, and removes Howdah's services, firewall rules and "
                         "files. The data\ndirectories, the backups and the files needed to read them stay. If it is "
                         "interrupted, run the same command again.");
    arguments.commonWithOutput(decommission, common);
    arguments.text(decommission, "--confirm", common.confirm, "Cluster name, to confirm", clusterKind);
    decommission->add_flag("--skip-archive", *skipsArchive,
                           "Do not require that the last WAL is archived (for a repository that is lost)");
    const CLI::Option *unreachable =
        decommission->add_flag("--unreachable")
            ->description("Leave out hosts that are unreachable; their services then stay enabled");
    arguments.workflow(decommission, common);
    decommission->callback([skipsArchive, unreachable, &common, &code] {
        code = runDecommission(common, *skipsArchive, unreachable->count() > 0);
    });
}

} // namespace howdah::ctl
