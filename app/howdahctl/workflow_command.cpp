#include "app/howdahctl/workflow_command.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/output/progress.h"
#include "app/howdahctl/terminal/agreement.h"
#include "app/howdahctl/terminal/console.h"
#include "core/base/text_only.h"
#include "core/plan/recipes/former_values.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace howdah::ctl {

namespace {

int widestName(const Project &project)
{
    qsizetype width = 0;
    for (const Host &host : project.hosts)
        width = std::max(width, host.name.size());
    return static_cast<int>(width);
}

int showDryRun(const CommonOptions &common, const Prepared &prepared, bool hasSummary)
{
    const Plan &plan = prepared.plan;
    if (common.json) {
        const QJsonObject json = hasSummary ? deploymentJson(prepared.project, prepared.facts, plan) : planJson(plan);
        setJsonResult(json, QJsonDocument::Indented);
    } else {
        const PlanDetail detail = common.full ? PlanDetail::Full : PlanDetail::Commands;
        print((hasSummary ? deploymentText(prepared.project, prepared.facts, plan, detail) : planText(plan, detail))
                  .trimmed());
    }
    if (!plan.blocked.empty())
        return exitCodeOf(plan.blocked.front().kind);
    return plan.isEmpty() ? Success : Pending;
}

Result<PlanInputs> inputsFor(const Session &session, WorkflowCommand::Secrets need)
{
    if (need == WorkflowCommand::Secrets::Complete)
        return session.planInputs();
    const Result<Secrets> stored = session.knownSecrets();
    if (!stored)
        return fail(stored.error());
    return PlanInputs{*stored, {}, {}};
}

std::optional<Consent> consentFor(const CommonOptions &common, const Prepared &prepared)
{
    const Plan &plan = prepared.plan;
    if (plan.isEmpty())
        return Consent();
    const Peril &peril = prepared.forecast.peril;
    return agreed(common, peril, common.confirmsNewDefaults ? nameForNewDefaults(peril) : common.confirm,
                  plan.steps.size() > 1 ? QStringLiteral("Run these %1 steps?").arg(plan.steps.size())
                                        : QStringLiteral("Continue?"));
}

void setJsonOutcome(const Outcome &outcome)
{
    setJsonResult({{QStringLiteral("done"), !outcome.error},
                   {QStringLiteral("summary"), outcome.error ? outcome.error->what : outcome.summary},
                   {QStringLiteral("details"), QJsonArray::fromStringList(outcome.details)}});
}

} // namespace

int runWorkflowCommand(const Session &session, Workflow &workflow, const WorkflowCommand &command)
{
    const CommonOptions &common = session.common();
    // Any question for a secret comes before the hosts are locked.
    const Result<PlanInputs> inputs = inputsFor(session, command.secrets);
    const bool isComplete = command.secrets == WorkflowCommand::Secrets::Complete;
    if (!inputs && isComplete)
        return report(inputs.error());
    const WorkflowInfo info = workflow.info(session.project());
    const bool isAgreed = common.assumeYes || !common.confirm.isEmpty();
    const PrepareOptions preparing{
        .inputs = [&] { return isComplete ? session.planInputs() : inputs.value_or(PlanInputs()); },
        .lock =
            (info.isDeployment || isAgreed) && !common.dryRun && !common.onlyCheck && !command.window.from.isValid()};
    ClusterSession cluster = session.cluster(workflow.peerSite());
    const Result<Prepared> prepared = prepareWorkflow(workflow, cluster, preparing, session.stop());
    if (!prepared)
        return report(prepared.error());
    if (!prepared->plan.blocked.empty())
        setJsonError(prepared->plan.blocked.front());
    if (!command.hasSummary) {
        for (const QString &reduction : workflow.reductions(*prepared))
            tell(reduction);
    }
    if (common.dryRun)
        return showDryRun(common, *prepared, command.hasSummary);
    if (const std::optional<int> code = command.preview(*prepared))
        return *code;
    // Only now: an unreachable cluster and a refused operation have exit codes of their own.
    if (!inputs && command.secrets == WorkflowCommand::Secrets::Read)
        return report(inputs.error());

    const std::optional<Consent> consent = command.asks ? consentFor(common, *prepared) : Consent();
    if (!consent)
        return command.declined();
    if (const Result<> done = command.afterConsent ? command.afterConsent() : Result<>(); !done)
        return report(done.error());

    std::optional<Progress> progress;
    const RunOptions options{
        .events = [&](const RunEvent &event) { progress->apply(event); },
        .starting =
            [&](const Plan &) { progress.emplace(widestName(session.project()), common.verbose, info.isDeployment); },
        .runLog = common.runLog,
        .window = command.window};
    const Outcome outcome = runWorkflow(workflow, *prepared, *consent, cluster, options, session.stop());
    progress.reset();
    if (outcome.error)
        setJsonError(*outcome.error);
    if (!outcome.runLogError.isEmpty())
        tell(QStringLiteral("howdahctl: the run log is incomplete: %1").arg(outcome.runLogError));
    else if (outcome.error && !outcome.runLog.isEmpty())
        tell(QStringLiteral("Run log: %1").arg(outcome.runLog));
    return command.conclude(*prepared, outcome);
}

void tellForecast(const Prepared &prepared)
{
    tell(prepared.forecast.title);
    for (const QString &effect : prepared.forecast.effects)
        tell(QStringLiteral("  ") + effect);
}

int printSummary(const Prepared &, const Outcome &outcome)
{
    if (outcome.error)
        return report(*outcome.error);
    print((QStringList{textOnly(outcome.summary)} + outcome.details).join(QLatin1Char('\n')));
    return Success;
}

int reportOutcome(const CommonOptions &common, const Prepared &prepared, const Outcome &outcome)
{
    setJsonOutcome(outcome);
    return common.json && !outcome.error ? Success : printSummary(prepared, outcome);
}

int concludeSteps(const CommonOptions &common, const Prepared &prepared, const Outcome &outcome, const QString &command)
{
    setJsonOutcome(outcome);
    const std::optional<int> code = reportUnfinished(prepared, outcome, command);
    return code ? *code : reportOutcome(common, prepared, outcome);
}

std::optional<int> reportUnfinished(const Prepared &prepared, const Outcome &outcome, const QString &command)
{
    if (!outcome.run || outcome.run->outcome == RunOutcome::Succeeded)
        return std::nullopt;
    const RunReport &run = *outcome.run;
    const QString done = QStringLiteral("%1 of %2 steps").arg(run.finished).arg(prepared.plan.steps.size());
    if (run.outOfTime && run.failed == 0) {
        tell(QStringLiteral("howdahctl: the maintenance window ended after %1; no host is partly updated. Run %2 again "
                            "to continue.")
                 .arg(done, command));
        return Pending;
    }
    if (run.outcome == RunOutcome::Cancelled) {
        tell(QStringLiteral("howdahctl: stopped after %1. Run %2 again to continue.").arg(done, command));
        return Interrupted;
    }
    if (!run.waysBack.isEmpty() && outcome.error) {
        report(*outcome.error);
        return Failed;
    }
    tell(QStringLiteral("howdahctl: %1 failed, %2 skipped, %3 done. Fix the cause, then run %4 again.")
             .arg(run.failed == 1 ? QStringLiteral("1 step") : QStringLiteral("%1 steps").arg(run.failed))
             .arg(run.skipped)
             .arg(run.finished)
             .arg(command));
    return Failed;
}

} // namespace howdah::ctl
