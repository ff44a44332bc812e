#include "app/howdahctl/commands/test_alert_command.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"
#include "core/workflow/alerting/test_alert.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace howdah::ctl {

namespace {

void printTestAlertJson(const Project &project, const std::vector<TestAlertResult> &results, bool delivered)
{
    QJsonArray entries;
    for (const TestAlertResult &result : results) {
        const Error failure = result.failure.value_or(Error());
        entries << QJsonObject{{"host", result.host},     {"receiver", name(result.receiver)},
                               {"direct", result.direct}, {"delivered", !result.failure},
                               {"cause", failure.what},   {"evidence", failure.evidence},
                               {"hint", failure.hint}};
    }
    const QJsonObject document{{"cluster", project.cluster}, {"delivered", delivered}, {"results", entries}};
    setJsonResult(document, QJsonDocument::Indented);
}

void printTestAlertText(const std::vector<TestAlertResult> &results)
{
    QStringList direct;
    for (const TestAlertResult &result : results) {
        const QString outcome = result.failure ? QStringLiteral("failed: ") + howdah::describe(*result.failure)
                                               : QStringLiteral("delivered");
        print(QStringLiteral("%1  %2  %3")
                  .arg(result.host, name(result.receiver).leftJustified(9),
                       QString(outcome).replace(QLatin1Char('\n'), QLatin1String("\n    "))));
        if (result.direct && !direct.contains(result.host))
            direct << result.host;
    }
    if (!direct.isEmpty())
        print(QStringLiteral("This was a direct test from %1, without Alertmanager, because these settings are not "
                             "deployed there. Deploy them, then test again.")
                  .arg(direct.join(QStringLiteral(", "))));
}

int runTestAlert(const CommonOptions &common)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const Result<Secrets> secrets = session->knownSecrets();
    const Result<PlanInputs> inputs =
        secrets ? session->inputsWith(*secrets) : Result<PlanInputs>(fail(secrets.error()));
    if (!inputs)
        return report(inputs.error());
    const Result<std::vector<TestAlertResult>> results =
        sendTestAlert(session->project(), *inputs, session->cluster().options(), session->stop());
    if (!results)
        return report(results.error());
    const auto failed =
        std::ranges::find_if(*results, [](const TestAlertResult &one) { return one.failure.has_value(); });
    if (common.json)
        printTestAlertJson(session->project(), *results, failed == results->end());
    else
        printTestAlertText(*results);
    return failed == results->end() ? Success : exitCodeOf(failed->failure->kind);
}

} // namespace

void addTestAlertCommand(CLI::App &monitoring, Arguments &arguments, CommonOptions &common, int &code)
{
    CLI::App *test = monitoring.add_subcommand("test", "Send a test alert to every receiver");
    test->footer("Each monitor host sends it through its Alertmanager, or directly if the project's receivers are not "
                 "deployed yet.\nPagerDuty opens an incident and resolves it. Exits with code 1 if a receiver fails.");
    arguments.commonWithOutput(test, common);
    test->callback([&common, &code] { code = runTestAlert(common); });
}

} // namespace howdah::ctl
