#include "app/howdahctl/commands/restore_point_command.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/workflow/backup/restore_point_workflow.h"

namespace howdah::ctl {

namespace {

struct RestorePointOptions {
    QString name;
    int seconds = RestorePointWorkflow::defaultSeconds;
};

int runRestorePoint(const CommonOptions &common, const RestorePointOptions &options)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    RestorePointWorkflow workflow(options.name, options.seconds);
    const auto preview = [](const Prepared &prepared) -> std::optional<int> {
        return prepared.plan.blocked.empty() ? std::nullopt : std::optional(report(prepared.plan.blocked.front()));
    };
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) -> int {
        if (!common.json)
            return printSummary(prepared, outcome);
        setJsonResult({{QStringLiteral("restore_point"), workflow.point()}});
        return outcome.error ? report(*outcome.error) : Success;
    };
    return runWorkflowCommand(*session, workflow, {.preview = preview, .conclude = conclude, .asks = false});
}

} // namespace

void addRestorePointCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto options = std::make_shared<RestorePointOptions>();
    CLI::App *command =
        app.add_subcommand("restore-point", "Create a named restore point, and verify that it is archived");
    command->footer("Exits with code 1 if a repository lacks the point. `status` lists the points, and\n"
                    "`restore --to-name` returns to one.");
    arguments.commonWithOutput(command, common);
    arguments.text(command, "name", options->name, "Name of the restore point")->required();
    command->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.workflow(command, common);
    command->add_option("--wait", options->seconds, "Seconds to wait for the repositories (default: 120)")
        ->check(CLI::Range(1, 86400));
    command->callback([options, &common, &code] { code = runRestorePoint(common, *options); });
}

} // namespace howdah::ctl
