#include "core/workflow/deploy/deploy_workflow.h"

#include "core/plan/out_of_service.h"
#include "core/plan/recipes/alerting/alerting_recipe.h"
#include "core/plan/recipes/etcd/former_certificates.h"
#include "core/plan/recipes/os/disk_move.h"
#include "core/plan/summary/plan_summary.h"
#include "core/record/cluster_record.h"
#include "core/workflow/deploy/deployment_switchovers.h"
#include "core/workflow/deploy/disks_to_wipe.h"
#include "core/workflow/deploy/exposed_secrets.h"
#include "core/workflow/deploy/record_deployment.h"
#include "core/workflow/site/await_peer_update.h"
#include "core/workflow/workflow_text.h"

#include <utility>

namespace howdah {

WorkflowInfo DeployWorkflow::info(const Project &project) const
{
    const QString title = changes_.rotateAuthority     ? WorkflowText::tr("CA rotation")
                          : changes_.renewCertificates ? WorkflowText::tr("Certificate renewal")
                          : changes_.rotate.isEmpty()  ? QString()
                                                       : WorkflowText::tr("Password rotation");
    return {QStringLiteral("deploy"),
            QStringLiteral("deploys cluster %1").arg(project.cluster),
            WorkflowInfo::Locks::ReachableHosts, // survey() requires those that are in service
            true,
            false,
            title};
}

SurveyOptions DeployWorkflow::surveyOptions() const
{
    return {.timeSync = false};
}

Result<Survey> DeployWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireHostsInService(session.project(), session.surveyWhenStable(surveyOptions(), stop));
}

Result<> DeployWorkflow::decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop)
{
    // A host that returns during an outage only starts its services, so its keys and passwords must still work.
    const bool replacesSecretsOfHosts = changes_.rotateAuthority || changes_.renewCertificates
                                        || !std::ranges::all_of(changes_.rotate, secret_name::isClientPassword);
    if (const QStringList out = hostsOutOfService(snapshot.project, snapshot.facts);
        replacesSecretsOfHosts && !out.isEmpty())
        return fail(
            refusalOfOutOfService(out.first(), WorkflowText::tr("its passwords or certificates would stop working")));
    bool hasNotified = false;
    const auto gatherFacts = [&](const std::stop_token &token) {
        if (!std::exchange(hasNotified, true))
            session.notify(WorkflowText::tr("checking again whether the other site, %1, is up to date")
                               .arg(snapshot.project.peerSite.cluster));
        const Result<Survey> current = survey(session, token);
        return current ? current->facts : snapshot.facts;
    };
    awaitPeerUpdate(snapshot, changes_.rotateAuthority, gatherFacts, stop);
    const Result<Advice> next = applySecretChanges(changes_, snapshot, session);
    if (!next)
        return fail(next.error());
    nextStep_ = *next;
    if (Result<> revoked =
            revokeFormerCertificates(snapshot.project, snapshot.facts, snapshot.inputs.secrets, snapshot.when);
        !revoked)
        return revoked;
    Survey found{snapshot.facts, session.transports(), {}};
    lookIntoDisksToWipe(snapshot.project, found, stop);
    snapshot.facts = std::move(found.facts);
    return {};
}

/// The hosts may have finished some steps by themselves since the review.
Result<> DeployWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    return requireReviewedSteps(reviewed.plan, current.plan);
}

Plan DeployWorkflow::plan(const Snapshot &snapshot) const
{
    return howdah::plan(snapshot.project, snapshot.facts, snapshot.inputs, withSwitchovers());
}

/// Some settings follow from the size of the disks. They must not be raised while a member is still on its smaller one.
Plan DeployWorkflow::remainingPlan(const Prepared &prepared, const ClusterFacts &facts)
{
    const Project &project = prepared.project;
    Plan left = howdah::plan(project, facts, prepared.inputs);
    if (left.isEmpty() || prepared.plan.steps.empty())
        return left;
    const ClusterFacts former = withFormerDiskSizes(project, facts, prepared.facts);
    hasResizedDisks_ = deployedParameters(project, former) != deployedParameters(project, facts);
    return hasResizedDisks_ ? howdah::plan(project, former, prepared.inputs) : left;
}

Advice DeployWorkflow::nextStep() const
{
    const Advice resized =
        hasResizedDisks_
            ? withCommand(WorkflowText::tr("Deploy again to adapt the settings to the new size of the disks."),
                          taskCommand(TaskId::Deploy, "PROJECT"))
            : Advice();
    return joinAdvice({nextStep_, exposed_, resized}, u'\n');
}

std::optional<PlannedSilence> DeployWorkflow::silence(const Snapshot &snapshot, const Plan &plan) const
{
    const QStringList steps = stepsToSilence(snapshot.project, snapshot.facts, plan);
    return steps.isEmpty() ? std::nullopt : std::optional(PlannedSilence{.steps = steps});
}

QStringList DeployWorkflow::reductions(const Prepared &prepared) const
{
    QStringList lines;
    const PlanSummary summary = summarizePlan(prepared.project, prepared.facts, prepared.plan);
    for (const Reduction &reduction : summary.reductions)
        lines << reduction.text;
    return lines;
}

/// A problem that an unfinished deployment has left is not one that was there before.
void DeployWorkflow::observe(const Prepared &prepared, ClusterSession &session, const std::stop_token &stop)
{
    const std::optional<ClusterRecord> record = recordIn(prepared.facts, prepared.project.cluster).record;
    const bool isRunning =
        std::ranges::any_of(prepared.facts, [](const HostFacts &host) { return host.patroni.has_value(); });
    const bool isResumed = record && !record->latest().finished;
    if (isResumed || !isRunning)
        setStatusBefore({});
    else if (!prepared.plan.isEmpty())
        setStatusBefore(statusVerdict(prepared.project, session, stop));
}

/// The next deployment completes an interrupted one with the same secrets.
Result<> DeployWorkflow::beforeRun(const Prepared &prepared)
{
    exposed_ = exposedSecretsAdvice(prepared.project, prepared.facts, prepared.project);
    const Result<> stored = storeSecretChanges(changes_, prepared, *store_);
    return stored && changes_.saveProject ? changes_.saveProject() : stored;
}

/// Before the first step, because a deployment that fails may have changed the cluster too.
void DeployWorkflow::announce(const Prepared &prepared, const ClusterSession &session, const std::stop_token &stop)
{
    recordDeployment(prepared, false, session, stop);
}

Result<> DeployWorkflow::converged(const Snapshot &snapshot, const ClusterSession &session, const std::stop_token &stop)
{
    recordDeployment(snapshot, true, session, stop);
    if (Result<> finished = finishRotation(snapshot, *store_); !finished)
        return finished;
    if (Result<> removed = removeRetiredPasswords(snapshot, *store_); !removed)
        return removed;
    return removeSourceSecrets(snapshot, *store_);
}

} // namespace howdah
