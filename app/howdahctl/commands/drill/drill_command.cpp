#include "app/howdahctl/commands/drill/drill_command.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/workflow/drill/drill_workflow.h"

namespace howdah::ctl {

namespace {

int runDrill(const CommonOptions &common, const Drill &drill)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    DrillWorkflow workflow(drill);
    const auto preview = [](const Prepared &prepared) -> std::optional<int> {
        if (!prepared.plan.blocked.empty())
            return report(prepared.plan.blocked.front());
        tellForecast(prepared);
        return std::nullopt;
    };
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) -> int {
        const int code = outcome.error ? report(*outcome.error) : Success;
        if (common.json)
            setJsonResult(drillJson(drill, prepared.project, outcome, workflow.after()));
        else if (!outcome.error)
            print(QStringLiteral("%1: %2").arg(prepared.forecast.title, outcome.summary));
        for (const QString &line : outcome.details)
            common.json || outcome.error ? tell(line) : print(line);
        return code;
    };
    return runWorkflowCommand(*session, workflow,
                              {.preview = preview, .conclude = conclude, .secrets = WorkflowCommand::Secrets::Read});
}

} // namespace

void addDrillCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto drill = std::make_shared<Drill>();
    CLI::App *command =
        app.add_subcommand("drill", "Failover drill: interrupt the leader, measure downtime and data loss");
    command->footer(
        "Writes numbered rows through the endpoint that applications use, performs a switchover or kills the leader,\n"
        "and then switches back. Applications are interrupted twice. The result is added to the audit report.\n"
        "Exit codes: 0 no rows were lost, 1 rows were lost or a step failed, 4 refused, 5 a switchover was not "
        "confirmed.");
    arguments.commonWithOutput(command, common);
    arguments.workflow(command, common);
    command->add_flag("--crash", drill->isCrash,
                      "Kill Patroni and PostgreSQL on the leader (default: a switchover); can lose commits");
    arguments.text(command, "--confirm", common.confirm, "Cluster name, to confirm the drill", clusterKind);
    command->callback([drill, &common, &code] { code = runDrill(common, *drill); });
}

} // namespace howdah::ctl
