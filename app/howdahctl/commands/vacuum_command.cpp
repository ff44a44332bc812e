#include "app/howdahctl/commands/vacuum_command.h"

#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/workflow/vacuum/vacuum_workflow.h"

namespace howdah::ctl {

namespace {

int runVacuum(const CommonOptions &common, const VacuumOrder &order)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    VacuumWorkflow workflow(order);
    const auto preview = [](const Prepared &prepared) -> std::optional<int> {
        return prepared.plan.blocked.empty() ? std::nullopt : std::optional(report(prepared.plan.blocked.front()));
    };
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) -> int {
        return reportOutcome(common, prepared, outcome);
    };
    return runWorkflowCommand(*session, workflow, {.preview = preview, .conclude = conclude, .asks = false});
}

} // namespace

void addVacuumCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto order = std::make_shared<VacuumOrder>();
    CLI::App *command = app.add_subcommand("vacuum", "Vacuum and analyze tables on the leader");
    arguments.commonWithOutput(command, common);
    arguments.text(command, "--database", order->database, "Database name", databaseKind)->required();
    const auto addTables = [order](const std::vector<std::string> &names) {
        for (const std::string &name : names)
            order->tables << QString::fromStdString(name);
    };
    command
        ->add_option_function<std::vector<std::string>>("--table", addTables,
                                                        "Table as SCHEMA.NAME; can be repeated (default: all)")
        ->allow_extra_args(false)
        ->type_name("TEXT");
    CLI::Option *freeze = command->add_flag_callback(
        "--freeze", [order] { order->mode = VacuumOrder::Mode::Freeze; }, "Also freeze all rows");
    command
        ->add_flag_callback(
            "--analyze-only", [order] { order->mode = VacuumOrder::Mode::AnalyzeOnly; }, "Only update the statistics")
        ->excludes(freeze);
    command->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.workflow(command, common);
    command->callback([order, &common, &code] { code = runVacuum(common, *order); });
}

} // namespace howdah::ctl
