#include "app/howdahctl/commands/verify_command.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/cluster/status/restore_tests.h"
#include "core/workflow/restore/test/verify_workflow.h"

namespace howdah::ctl {

namespace {

struct VerifyOptions {
    int repository = 0;
    QString member;
};

int runVerify(const CommonOptions &common, const VerifyOptions &options)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    VerifyWorkflow workflow(options.repository, options.member);
    const auto preview = [](const Prepared &prepared) -> std::optional<int> {
        if (!prepared.plan.blocked.empty())
            return report(prepared.plan.blocked.front());
        tellForecast(prepared);
        return std::nullopt;
    };
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) -> int {
        if (common.json) {
            const QJsonObject json{{QStringLiteral("passed"), !outcome.error},
                                   {QStringLiteral("restore_tests"), toJson(workflow.results())}};
            setJsonResult(json);
            return outcome.error ? report(*outcome.error) : Success;
        }
        if (outcome.error && !outcome.details.isEmpty())
            print(outcome.details.join(QLatin1Char('\n')));
        return printSummary(prepared, outcome);
    };
    return runWorkflowCommand(*session, workflow, {.preview = preview, .conclude = conclude, .asks = false});
}

} // namespace

void addVerifyCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto options = std::make_shared<VerifyOptions>();
    CLI::App *verify = app.add_subcommand("verify", "Test that the newest backup can be restored");
    verify->footer(
        "Restores the newest backup into a temporary directory on one member, replays WAL, runs pg_amcheck and\n"
        "backup.test.sql, records the result, and removes the directory. Exits with code 1 if the test fails, and "
        "with\n"
        "code 5 if it was skipped. Without enough disk space, it runs only pgbackrest verify and is skipped.");
    arguments.commonWithOutput(verify, common);
    verify->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.workflow(verify, common);
    verify->add_option("--repo", options->repository, "Test only this repository (default: each one)")
        ->check(CLI::Range(1, 2));
    arguments.text(verify, "--on", options->member,
                   "Member that runs the test (default: backup.test.host, or a replica with enough disk space)",
                   memberKind);
    verify->callback([options, &common, &code] { code = runVerify(common, *options); });
}

} // namespace howdah::ctl
