#include "app/howdahctl/commands/adopt_commands.h"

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
        app.add_subcommand("adopt", "Make a project that takes over a PostgreSQL which runs already; changes no host");
    const auto addresses = [reading](const char *name, QStringList &target, const char *help) {
        const auto take = [&target](const std::vector<std::string> &words) {
            for (const std::string &word : words)
                target << QString::fromStdString(word);
        };
        return reading->add_option_function<std::vector<std::string>>(name, take, help)->type_name("ADDRESS");
    };
    addresses("hosts", wish_.members, "The primary, its standbys, and hosts that shall get a copy")->required();
    addresses("--balancer", wish_.balancers, "A host that shall be a load balancer; may be given again")
        ->allow_extra_args(false);
    CLI::Option *output = arguments.text(reading, "-o,--output", output_, "Project file to write", projectKind);
    reading->add_flag("--check")
        ->description("Only say what would change, and what is in the way; so it is without -o")
        ->excludes(output);
    arguments.text(reading, "--cluster", wish_.cluster, "What the cluster shall be called; else prod");
    reading->add_option("--port", wish_.port, "Of PostgreSQL; else 5432")->check(CLI::Range(1, 65535));
    arguments.text(reading, "--user", wish_.ssh.user, "For SSH; else as ~/.ssh/config says, as are port and jump host");
    arguments.text(reading, "--key", wish_.ssh.key, "Private key for SSH", fileKind);
    arguments.login(reading, common);
    reading->footer("Then check, plan and deploy as ever: the data directory is renamed inside one restart.\n"
                    "Exit codes: 0 it can be taken over, 3 a host did not answer, 4 something is in the way.");
    reading->callback([this, &code] { code = adopt(); });

    CLI::App *back =
        app.add_subcommand("give-back", "Undo a take-over: the servers of before run again, with all rows");
    arguments.common(back, common);
    back->add_flag("-y,--yes", common.assumeYes, "Agree to the plan beforehand");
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
        print(QStringLiteral("- ") + note);
    for (const Error &obstacle : found->obstacles)
        (void)report(obstacle);
    if (!found->obstacles.empty())
        return BlockedPlan;
    for (const Finding &finding : validate(found->project)) {
        if (!found->project.acceptedWarnings.contains(finding.rule))
            tell(describe(finding));
    }
    if (output_.isEmpty()) {
        print(QStringLiteral("It can be taken over; -o FILE writes the project. Nothing was changed."));
        return Success;
    }
    if (const Result<> saved = saveProject(found->project, output_); !saved)
        return report(saved.error());
    print(QStringLiteral("%1 is written, and no host was changed. Read it, then: howdahctl check %1").arg(output_));
    return Success;
}

int AdoptCommands::giveBack() const
{
    Result<Session> session = Session::open(common_, Purpose::Deploy, false);
    if (!session)
        return report(session.error());
    const auto preview = [](const Prepared &prepared) {
        if (!prepared.plan.isEmpty())
            tell(planText(prepared.plan, false).trimmed());
        return prepared.plan.blocked.empty() ? std::nullopt : std::optional<int>(BlockedPlan);
    };
    const auto conclude = [](const Prepared &prepared, const Outcome &outcome) {
        const std::optional<int> code = reportUnfinished(prepared, outcome, QStringLiteral("give-back"));
        return code ? *code : printSummary(prepared, outcome);
    };
    GiveBackWorkflow workflow;
    return runWorkflowCommand(*session, workflow, {preview, conclude});
}

} // namespace howdah::ctl
