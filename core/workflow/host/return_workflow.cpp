#include "core/workflow/host/return_workflow.h"

#include "core/base/task_table.h"
#include "core/plan/out_of_service.h"
#include "core/plan/recipes/etcd/former_certificates.h"
#include "core/plan/recipes/stale_files.h"
#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"
#include "core/tools/host_script.h"
#include "core/workflow/host/host_work.h"
#include "core/workflow/outcome_details.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

bool hasSecretsForDeployment(const Project &project, const Secrets &secrets)
{
    QStringList names;
    for (const RequiredSecret &required : requiredSecrets(project))
        names << required.name;
    for (const Host &host : project.hosts) {
        if (project.security.tls && (host.has(Role::Postgres) || host.has(Role::Etcd)))
            names << secret_name::hostKey(host.name) << secret_name::hostCertificate(host.name);
    }
    return std::ranges::none_of(names, [&](const QString &name) { return secrets.value(name).isEmpty(); });
}

/// Why a deployment would do more than the host has missed, or could not run; "" = it can.
QString obstacleToDeployment(const Snapshot &snapshot, const ClusterFacts &facts)
{
    const Project &project = snapshot.project;
    if (facts.size() < std::ssize(project.hosts))
        return WorkflowText::tr("another host does not answer");
    const ClusterStatus status = clusterStatus(project, snapshot.facts);
    if (status.leader.isEmpty() || status.paused || status.etcd.healthy() == 0)
        return WorkflowText::tr("the cluster is paused, or has no leader or no quorum");
    if (!hasSecretsForDeployment(project, snapshot.inputs.secrets))
        return WorkflowText::tr("this computer lacks some of the secrets");
    const std::optional<ClusterRecord> record = recordIn(facts, project.cluster).record;
    if (!record || !record->latest().finished
        || digestOf(settingsOf(record->project))
               != digestOf(settingsOf(deployedState(project, snapshot.inputs).project)))
        return WorkflowText::tr("the project differs from the last complete deployment");
    return {};
}

/// It has no services to start, and only a deployment revokes its former key.
bool isBlank(const Snapshot &snapshot, const QString &host)
{
    const std::optional<ClusterRecord> record = recordIn(snapshot.facts, snapshot.project.cluster).record;
    return record && isReinstalled(host, *record, snapshot.facts);
}

bool isStartedByDeployment(const Plan &plan, const QString &host)
{
    return std::ranges::any_of(plan.steps, [&](const Step &step) {
        return step.host == host && !step.id.endsWith(u"/return") && !step.id.endsWith(u"/catch-up");
    });
}

} // namespace

WorkflowInfo ReturnWorkflow::info(const Project &project) const
{
    return {.name = QStringLiteral("return"),
            .task = QStringLiteral("returns %1 of cluster %2 to service").arg(host_, project.cluster),
            .activity = QStringLiteral("return ") + host_,
            .isUrgent = true};
}

Result<Survey> ReturnWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAnyHost(session.project(), session.survey({.timeSync = false}, stop));
}

Result<> ReturnWorkflow::decide(Snapshot &snapshot, ClusterSession & /*session*/, const std::stop_token & /*stop*/)
{
    if (Result<PlanInputs> inputs = readPlanInputs(snapshot.project, snapshot.inputs.secrets))
        snapshot.inputs = std::move(*inputs);
    else
        inputFault_ = inputs.error();
    return {};
}

Result<Plan> ReturnWorkflow::missedDeployment(const Snapshot &snapshot) const
{
    if (onlyStarts_ || inputFault_)
        return fail(ErrorKind::Blocked,
                    inputFault_ ? inputFault_->what : WorkflowText::tr("you have chosen to only start the services"));
    if (isBlank(snapshot, host_))
        return fail(ErrorKind::Blocked, WorkflowText::tr("it has been reinstalled"));
    const ClusterFacts facts = withRecalledHosts(snapshot.project, snapshot.facts);
    if (const QString obstacle = obstacleToDeployment(snapshot, facts); !obstacle.isEmpty())
        return fail(ErrorKind::Blocked, obstacle);
    Plan deployment = howdah::plan(snapshot.project, facts, snapshot.inputs, {.returningHost = host_});
    if (!deployment.blocked.empty())
        return fail(deployment.blocked.front());
    if (!deployment.losses().empty())
        return fail(ErrorKind::Blocked, WorkflowText::tr("the deployment requires a confirmation"));
    return deployment;
}

Plan ReturnWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const std::optional<Error> refused = refusalOfHost(snapshot, host_);
    const Result<PlanContext> context = contextOfReachable(project, snapshot.facts, snapshot.inputs);
    if (refused || !context)
        return {{}, {refused ? *refused : context.error()}};
    if (!context->outOfService.contains(host_))
        return {};
    const Host &host = *project.findHost(host_);
    OutOfServiceRecord record = outOfServiceRecordIn(project.cluster, snapshot.facts);
    record.insert(host_, {record.value(host_).serial + 1});
    const Result<Plan> deployment = missedDeployment(snapshot);
    const QStringList started =
        deployment || isBlank(snapshot, host_) ? QStringList() : heldUnits(project, host, context->factsOf(host));
    const QString marker = outOfServiceMarker(project.cluster);
    Command release = Command::script(hostScript("release_services.sh"), QStringList{marker} + started);
    release = release.shownAs(
        started.isEmpty()
            ? WorkflowText::tr("remove %1 and the drop-ins").arg(marker)
            : WorkflowText::tr("remove %1 and the drop-ins; systemctl start %2").arg(marker, started.join(u' ')));

    Plan plan;
    const QString title = WorkflowText::tr("Let the services start");
    Step &first = appendStep(plan, host_, QStringLiteral("return"), title);
    const QString id = first.id;
    first.changes.push_back({title, {}, {writeOutOfServiceRecord(project.cluster, record), release}, {}, {}});
    addRecordCopies(plan, id, snapshot, record);
    if (deployment) {
        for (Step step : deployment->steps) {
            step.needs << id;
            plan.steps.push_back(std::move(step));
        }
        plan.trials = deployment->trials;
        plan.ownNotes = deployment->ownNotes;
    } else {
        plan.ownNotes.push_back(
            {WorkflowText::tr("does not deploy what %1 has missed: %2").arg(host_, deployment.error().what),
             withCommand(WorkflowText::tr("Deploy as soon as you can."), taskCommand(TaskId::Deploy, "PROJECT"))});
    }
    // A paused Patroni does not start PostgreSQL.
    const bool startsMember = host.has(Role::Postgres) && !clusterStatus(project, snapshot.facts).paused;
    if (const std::vector<Change> waits =
            awaitServices(*context, host, {host.has(Role::Etcd), startsMember, host.has(Role::Haproxy)});
        !waits.empty() && !isBlank(snapshot, host_))
        appendAfterAll(plan, host_, QStringLiteral("catch-up"), WorkflowText::tr("Wait until the host serves"))
            .changes = waits;
    return plan;
}

OperationForecast ReturnWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen{WorkflowText::tr("Return %1 to service").arg(host_), {}, 0, {snapshot.project.cluster}};
    if (isStartedByDeployment(plan, host_))
        seen.effects << WorkflowText::tr("The project is deployed to %1, so that it lacks no change of the meantime.")
                            .arg(host_);
    seen.effects << WorkflowText::tr("Its services start, and Howdah waits until they have caught up. The leader and "
                                     "the virtual IP address do not move back.");
    for (const Note &note : plan.notes())
        seen.warn(WorkflowText::tr("This operation %1.").arg(note.what));
    return seen;
}

std::optional<PlannedSilence> ReturnWorkflow::silence(const Snapshot & /*snapshot*/, const Plan & /*plan*/) const
{
    return PlannedSilence{.replica = host_, .returned = host_};
}

/// The cluster may have lost its leader since the review. A plan that only starts the services is right then.
Result<> ReturnWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    return isStartedByDeployment(current.plan, host_) ? requireReviewedSteps(reviewed.plan, current.plan) : Result<>();
}

Outcome ReturnWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession & /*session*/,
                               const std::stop_token & /*stop*/)
{
    if (std::optional<Error> failure = failureOf(report)) {
        if (report.finishedSteps.contains(host_ + QStringLiteral("/return")))
            failure->hint = joinAdvice(
                {failure->hint, advise(WorkflowText::tr("%1 is no longer out of service; %2 shows what it lacks."),
                                       {host_, taskCommand(TaskId::Status)})});
        return {failure};
    }
    if (prepared.plan.isEmpty())
        return {std::nullopt, WorkflowText::tr("nothing to do: %1 is not out of service").arg(host_)};
    Outcome outcome{std::nullopt, WorkflowText::tr("returned %1 to service").arg(host_)};
    for (const Error &warning : report.warnings)
        outcome.details << warning.what;
    for (const Note &note : prepared.plan.ownNotes)
        addDetail(outcome, joinAdvice({WorkflowText::tr("This operation %1.").arg(note.what), note.hint}));
    return outcome;
}

} // namespace howdah
