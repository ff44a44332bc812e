#include "app/howdahctl/commands/adopt_commands.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"
#include "app/howdahctl/workflow_command.h"

#include "core/project/file/project_file.h"
#include "core/remote/ssh/ssh_transport.h"
#include "core/workflow/give_back/give_back_workflow.h"

namespace howdah::ctl {

AdoptCommands::AdoptCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code) : common_(common)
{
    CLI::App *reading =
        app.add_subcommand("adopt", "Create a project that adopts an existing PostgreSQL server (changes no host)");
    const auto addresses = [reading](const char *name, QStringList &target, const char *help) {
        const auto take = [&target](const std::vector<std::string> &words) {
            for (const std::string &word : words)
                target << QString::fromStdString(word);
        };
        return reading->add_option_function<std::vector<std::string>>(name, take, help)->type_name("ADDRESS");
    };
    addresses("hosts", wish_.members, "The primary, its standbys, and any hosts to add as new replicas")->required();
    addresses("--balancer", wish_.balancers, "Host to use as a load balancer (can be repeated)")
        ->allow_extra_args(false);
    CLI::Option *output = arguments.text(reading, "-o,--output", output_, "Project file to write", projectKind);
    reading->add_flag("--check")
        ->description("Only report the changes and blockers (the default without -o)")
        ->excludes(output);
    arguments.text(reading, "--cluster", wish_.cluster, "Cluster name (default: prod)");
    reading->add_option("--port", wish_.port, "PostgreSQL port (default: 5432)")->check(CLI::Range(1, 65535));
    arguments.text(reading, "--user", wish_.ssh.user,
                   "SSH user (default: from ~/.ssh/config, which also supplies the port and jump host)");
    arguments.text(reading, "--key", wish_.ssh.key, "SSH private key", fileKind);
    arguments.login(reading, common);
    Arguments::jsonFlag(reading, common);
    reading->footer(
        "Then run check, plan and deploy as usual. The deployment renames the data directory during a single "
        "restart.\nExit codes: 0 the server can be adopted, 3 a host is unreachable, 4 there are blockers.");
    reading->callback([this, &code] { code = adopt(); });

    CLI::App *back =
        app.add_subcommand("give-back", "Undo an adoption: run the original servers again, with all current data");
    arguments.commonWithOutput(back, common);
    back->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.workflow(back, common);
    back->callback([this, &code] { code = giveBack(); });
}

int AdoptCommands::adopt() const
{
    if (const Result<> absent = requireAbsent(output_); !absent)
        return report(absent.error());
    const Interrupt interrupt;
    const Result<Adoption> found = readForAdoption(
        wish_, sshTransportFactory(std::make_shared<TerminalInteraction>(!common_.noInput, common_.acceptNewKeys)),
        common_.knownHostsFile, interrupt.token());
    if (!found)
        return report(found.error());
    for (const QString &note : found->notes)
        printDetail(common_, QStringLiteral("- ") + note);
    for (const Error &obstacle : found->obstacles)
        (void)report(obstacle);
    if (!found->obstacles.empty())
        return BlockedPlan;
    for (const Finding &finding : validate(found->project)) {
        if (!found->project.acceptedWarnings.contains(finding.rule))
            tell(describe(finding));
    }
    if (output_.isEmpty()) {
        printDetail(common_, QStringLiteral(
                                 "The server can be adopted. Use -o FILE to write the project. Nothing was changed."));
        return Success;
    }
    if (const Result<> saved = saveProject(found->project, output_); !saved)
        return report(saved.error());
    printDetail(
        common_,
        QStringLiteral("Wrote %1. No host was changed. Review the file, then run: howdahctl check %1").arg(output_));
    return Success;
}

int AdoptCommands::giveBack() const
{
    Result<Session> session = Session::open(common_, Purpose::Deploy, false);
    if (!session)
        return report(session.error());
    const auto preview = [](const Prepared &prepared) {
        if (!prepared.plan.isEmpty())
            tell(planText(prepared.plan).trimmed());
        return prepared.plan.blocked.empty() ? std::nullopt : std::optional<int>(BlockedPlan);
    };
    const auto conclude = [this](const Prepared &prepared, const Outcome &outcome) {
        return concludeSteps(common_, prepared, outcome, QStringLiteral("give-back"));
    };
    GiveBackWorkflow workflow;
    return runWorkflowCommand(*session, workflow, {preview, conclude});
}

} // namespace howdah::ctl
