#include "app/howdahctl/commands/host_commands.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/workflow/host/host_check.h"
#include "core/workflow/host/host_work.h"
#include "core/workflow/host/reboot_workflow.h"
#include "core/workflow/host/return_workflow.h"
#include "core/workflow/host/take_out_workflow.h"

#include <QJsonArray>

namespace howdah::ctl {

namespace {

struct HostOptions {
    QString host;
    std::vector<std::string> hosts;
    bool all = false;
    bool check = false;
    bool onlyStart = false;
};

int runOnHosts(const CommonOptions &common, const std::unique_ptr<Workflow> &workflow)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const auto preview = [&](const Prepared &prepared) -> std::optional<int> {
        if (!prepared.plan.blocked.empty())
            return report(prepared.plan.blocked.front());
        if (!prepared.plan.isEmpty())
            tellForecast(prepared);
        if (!prepared.plan.isEmpty() && !common.assumeYes)
            tell(planText(prepared.plan).trimmed());
        return std::nullopt;
    };
    return runWorkflowCommand(*session, *workflow,
                              {.preview = preview, .conclude = std::bind_front(reportOutcome, common)});
}

int showVerdict(const CommonOptions &common, const QString &host, const HostVerdict &verdict)
{
    using enum HostVerdict::Answer;
    QJsonArray conditions;
    QStringList lines{(verdict.answer == Yes ? QStringLiteral("%1 may go down now.")
                       : verdict.answer == AfterTakeOut
                           ? QStringLiteral("%1 is the leader. Take it out of service first.")
                           : QStringLiteral("%1 must not go down now."))
                          .arg(host)};
    for (const Condition &condition : verdict.conditions) {
        conditions.append(QJsonObject{{"name", condition.name},
                                      {"host", condition.host},
                                      {"blocks", condition.gate >= Gate::Confirm},
                                      {"what", condition.what},
                                      {"next", condition.next}});
        lines << QStringLiteral("  %1 %2").arg(condition.what,
                                               condition.gate >= Gate::Confirm ? condition.next : Advice());
    }
    if (common.json)
        setJsonResult({{"host", host},
                       {"answer", verdict.answer == Yes  ? "yes"
                                  : verdict.answer == No ? "no"
                                                         : "after-take-out"},
                       {"conditions", conditions}});
    else
        print(lines.join(u'\n'));
    return verdict.answer == Yes ? Success : verdict.answer == No ? BlockedPlan : Pending;
}

int checkHost(const CommonOptions &common, const QString &host)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    ClusterSession cluster = session->cluster();
    const Result<Survey> found = surveyServices(cluster, session->stop());
    if (!found)
        return report(found.error());
    const Result<HostVerdict> verdict =
        mayGoDown({session->project(), {}, found->facts, found->failures, QDateTime::currentDateTimeUtc()}, host);
    return verdict ? showVerdict(common, host, *verdict) : report(verdict.error());
}

} // namespace

void addHostCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto options = std::make_shared<HostOptions>();
    const auto add = [&](const char *name, const char *help) {
        CLI::App *command = app.add_subcommand(name, help);
        arguments.commonWithOutput(command, common);
        command->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
        arguments.workflow(command, common);
        return command;
    };
    const auto addConfirm = [&](CLI::App *command) {
        arguments.text(command, "--confirm", common.confirm,
                       "Cluster name, to confirm an outage or a loss that the preview lists", clusterKind);
    };

    CLI::App *takeOut = add("take-out", "Take a host out of service until you return it");
    arguments.text(takeOut, "host", options->host, "Host name", hostKind)->required();
    takeOut->add_flag("--check", options->check, "Only report whether the host may go down now (changes nothing)");
    addConfirm(takeOut);
    takeOut->footer("Exit codes of --check: 0 it may go down, 6 it is the leader, so take it out first, 4 it must not "
                    "go down,\n3 it is unreachable.");
    takeOut->callback([options, &common, &code] {
        code = options->check ? checkHost(common, options->host)
                              : runOnHosts(common, std::make_unique<TakeOutWorkflow>(options->host));
    });

    CLI::App *back = add("return", "Return a host to service, with what was deployed meanwhile");
    arguments.text(back, "host", options->host, "Host name", hostKind)->required();
    back->add_flag("--only-start", options->onlyStart, "Only start its services; do not deploy what it has missed");
    back->callback([options, &common, &code] {
        code = runOnHosts(common, std::make_unique<ReturnWorkflow>(options->host, options->onlyStart));
    });

    CLI::App *reboot = add("reboot", "Reboot hosts one at a time, after moving the leader and the clients away");
    CLI::Option *named = reboot->add_option("host", options->hosts, "Host names")->type_name(hostKind);
    reboot->add_flag("--all", options->all, "All hosts that are in service")->excludes(named);
    addConfirm(reboot);
    reboot->callback([options, &common, &code] {
        if (options->hosts.empty() && !options->all)
            throw CLI::RequiredError("host or --all");
        QStringList hosts;
        for (const std::string &host : options->hosts)
            hosts << QString::fromStdString(host);
        code = runOnHosts(common, std::make_unique<RebootWorkflow>(hosts));
    });
}

} // namespace howdah::ctl
