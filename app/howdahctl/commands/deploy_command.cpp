// deploy, revert, rotate, renew and update.

#include "app/howdahctl/commands/revert_command.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/output/protection_text.h"
#include "app/howdahctl/output/status_text.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"
#include "app/howdahctl/workflow_command.h"

#include "app/howdahctl/commands/user_commands.h"
#include "core/plan/recipes/stale_files.h"
#include "core/plan/rotation.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "core/workflow/update/update_workflow.h"

namespace howdah::ctl {

namespace {

Result<Secret> askNewSecret(const Session &session, const RequiredSecret &required)
{
    if (const std::optional<Error> error = refusalToPrompt(required))
        return fail(*error);
    const std::optional<Secret> value =
        session.common().noInput ? std::nullopt
                                 : promptSecret(QStringLiteral("New %1").arg(required.label), session.stop());
    if (value && !value->isEmpty())
        return *value;
    return fail(ErrorKind::Usage, QStringLiteral("no new %1 was entered").arg(required.label),
                QStringLiteral("enter the new value at the prompt in a terminal, or store it in %1 and deploy")
                    .arg(session.secrets()->name()));
}

/// With -o json, stdout is reserved for the result.
void printText(const CommonOptions &common, const QString &text)
{
    common.json ? tell(text) : print(text);
}

void setDeploymentResult(const Plan &plan, bool done, bool verified = false)
{
    setJsonResult({{QStringLiteral("done"), done},
                   {QStringLiteral("planned_steps"), static_cast<int>(plan.steps.size())},
                   {QStringLiteral("verified"), verified}});
}

int concludeDeployment(const CommonOptions &common, const Prepared &prepared, const Outcome &outcome,
                       const DeploymentResult &result, const QString &command)
{
    const bool isVerified = !outcome.error && result.status && isHealthy(*result.status, result.problems);
    setDeploymentResult(prepared.plan, !outcome.error, isVerified);
    if (const std::optional<int> code = reportUnfinished(prepared, outcome, command))
        return *code;
    if (result.status)
        printText(common, (statusText(prepared.project, *result.status, isVerified, result.statusFacts)
                           + alertText(result.problems, *result.status))
                              .trimmed());
    for (const Proof &proof : result.proofs) {
        printText(common, QStringLiteral("Verification\n  write at LSN %1 through %2 (%3)")
                              .arg(proof.position, proof.writtenThrough, proof.leaderAddress));
        if (!proof.readThrough.isEmpty())
            printText(common, QStringLiteral("  read through %1 (%2), which had replayed the write")
                                  .arg(proof.readThrough, proof.replicaAddress));
    }
    if (const QString unmet = result.settings ? settingsText(*result.settings) : QString(); !unmet.isEmpty())
        printText(common, unmet.trimmed());
    if (!outcome.error)
        return Success;
    Error error = *outcome.error;
    if (result.left && !result.left->isEmpty())
        error.evidence = planText(*result.left);
    return report(error);
}

/// A deployment is where new keys of a repository take effect, and `status` cannot compare them with the kit.
void reportProtection(const Session &session, const Project &project, const DeploymentResult &result)
{
    if (const Result<Secrets> secrets = session.knownSecrets())
        compareKitSecrets(project, *secrets);
    if (result.status)
        printText(session.common(), protectionText(protectionFromFacts(project, result.statusFacts)).trimmed());
}

std::optional<int> previewDeployment(const CommonOptions &common, const Prepared &prepared)
{
    const Plan &plan = prepared.plan;
    setDeploymentResult(plan, plan.isEmpty());
    if (const std::optional<Error> stale =
            common.overwrite ? staleFiles(prepared.project, prepared.facts, prepared.inputs) : std::nullopt)
        tell(QStringLiteral("--overwrite: %1\n%2").arg(stale->what, stale->evidence).trimmed());
    if (plan.isEmpty())
        printText(common, QStringLiteral("Nothing to do: all hosts match the project. Nothing was changed."));
    else if (!common.assumeYes || !plan.blocked.empty())
        tell(deploymentText(prepared.project, prepared.facts, plan).trimmed());
    else if (const QString notes = notesText(plan); !notes.isEmpty())
        tell(notes.trimmed());
    // Last, so that a long plan does not separate them from the question.
    if (const QString reductions = reductionsText(summarizePlan(prepared.project, prepared.facts, plan));
        plan.blocked.empty() && !reductions.isEmpty())
        tell(reductions.trimmed());
    if (plan.blocked.empty() && std::ranges::any_of(plan.losses(), &Loss::isFormerDefault))
        tell(QStringLiteral("This deployment applies new defaults, which you confirm once. To keep the former values "
                            "instead, run: howdahctl pull %1 --former-defaults")
                 .arg(common.projectFile));
    return plan.blocked.empty() ? std::nullopt : std::optional<int>(BlockedPlan);
}

std::optional<int> previewUpdate(const CommonOptions &common, const Prepared &prepared)
{
    const Plan &plan = prepared.plan;
    setDeploymentResult(plan, plan.isEmpty());
    if (plan.isEmpty()) {
        printText(common, QStringLiteral("All hosts already run the latest packages. Nothing was changed."));
        return Success;
    }
    if (common.onlyCheck && plan.blocked.empty()) {
        printText(common, planText(plan).trimmed());
        return Pending;
    }
    tell((QStringList{planText(plan).trimmed()} + prepared.forecast.effects).join(QLatin1Char('\n')));
    return plan.blocked.empty() ? std::nullopt : std::optional<int>(BlockedPlan);
}

} // namespace

int runDeploy(const CommonOptions &common, const DeployOptions &options)
{
    // A revert validates its result instead, because it may be what corrects the project.
    Result<Session> session =
        options.revertTo ? Session::open(common, Purpose::Tend, false) : Session::open(common, Purpose::Deploy);
    if (!session)
        return report(session.error());
    if (options.changeAuthority)
        session->allowMissingCertificates();
    const Result<QStringList> rotated = options.rotate && options.user.isEmpty()
                                            ? secretsToRotate(session->project(), *options.rotate)
                                            : Result<QStringList>();
    if (!rotated)
        return report(rotated.error());
    const auto ask = [&](const RequiredSecret &required) { return askNewSecret(*session, required); };
    SecretChanges changes{*rotated, options.typed, ask, options.renew, options.changeAuthority};
    const Result<QString> afterRotation =
        options.user.isEmpty() ? QString() : prepareUserRotation(*session, options, changes);
    if (!afterRotation)
        return report(afterRotation.error());
    std::function<Result<>()> saveRevert;
    if (const std::optional<int> code =
            options.revertTo ? prepareRevert(*session, *options.revertTo, options.revertedSetting, saveRevert)
                             : std::nullopt)
        return *code;
    auto workflow = std::make_unique<DeployWorkflow>(session->secrets(), changes);
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) {
        const int code = concludeDeployment(common, prepared, outcome, workflow->result(), QStringLiteral("deploy"));
        if (code == Success)
            reportProtection(*session, prepared.project, workflow->result());
        if (workflow->result().status && !workflow->nextStep().isEmpty())
            printText(common, workflow->nextStep());
        if (code == Success && !afterRotation->isEmpty())
            printText(common, *afterRotation);
        return code;
    };
    const auto run = [&](const std::function<Result<>()> &afterConsent) {
        return runWorkflowCommand(
            *session, *workflow,
            {.preview = [&](const Prepared &prepared) { return previewDeployment(common, prepared); },
             .conclude = conclude,
             .secrets = WorkflowCommand::Secrets::Complete,
             .hasSummary = true,
             .afterConsent = afterConsent});
    };
    const int code = run(saveRevert);
    // A run log that the user has named holds one run.
    if (code != Success || !workflow->hasResizedDisks() || !common.runLog.isEmpty())
        return code;
    tell(QStringLiteral("Deploying again."));
    workflow = std::make_unique<DeployWorkflow>(session->secrets());
    return run({});
}

int runUpdate(const CommonOptions &common, const UpdateOptions &options)
{
    const Result<MaintenanceWindow> window =
        MaintenanceWindow::read(options.at, options.until, QDateTime::currentDateTime());
    if (!window)
        return report(window.error());
    const Result<Session> session = Session::open(common, Purpose::Deploy);
    if (!session)
        return report(session.error());
    UpdateWorkflow workflow(options.system, window->from.isValid());
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) {
        return concludeDeployment(common, prepared, outcome, workflow.result(), QStringLiteral("update"));
    };
    return runWorkflowCommand(*session, workflow,
                              {.preview = [&](const Prepared &prepared) { return previewUpdate(common, prepared); },
                               .conclude = conclude,
                               .window = *window});
}

} // namespace howdah::ctl
