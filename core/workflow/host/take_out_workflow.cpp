#include "core/workflow/host/take_out_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/stop_member.h"
#include "core/plan/out_of_service.h"
#include "core/project/backup_host.h"
#include "core/tools/host_script.h"
#include "core/workflow/host/host_work.h"
#include "core/workflow/operation/operation_handler.h"
#include "core/workflow/outcome_details.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

Change holdServices(const Project &project, const QStringList &units, const OutOfServiceRecord &record)
{
    const QString marker = outOfServiceMarker(project.cluster);
    const Command hold = Command::script(hostScript("hold_services.sh"), QStringList{marker} + units)
                             .shownAs(WorkflowText::tr("create %1, and a drop-in with ConditionPathExists for %2")
                                          .arg(marker, units.join(u' ')));
    return {WorkflowText::tr("Keep the services from starting"),
            {},
            {writeOutOfServiceRecord(project.cluster, record), hold},
            {},
            {}};
}

} // namespace

WorkflowInfo TakeOutWorkflow::info(const Project &project) const
{
    return {.name = QStringLiteral("take-out"),
            .task = QStringLiteral("takes %1 of cluster %2 out of service").arg(host_, project.cluster),
            .activity = QStringLiteral("take-out")};
}

Result<Survey> TakeOutWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return surveyServices(session, stop);
}

Result<> TakeOutWorkflow::decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop)
{
    if (refusalOfHost(snapshot, host_))
        return {};
    switchover_ = std::get<Switchover>(decided(Switchover{}, clusterStatus(snapshot.project, snapshot.facts)));
    entry_ = outOfServiceRecordIn(snapshot.project.cluster, snapshot.facts).value(host_);
    if (entry_.isOut && !entry_.facts.isEmpty())
        return {};
    const Result<Survey> setup = surveySetupOf({host_}, session, stop);
    if (!setup || !setup->facts.contains(host_))
        return fail(setup ? setup->failures.value(host_) : setup.error());
    entry_ = {entry_.serial + 1, true, whoIsHere(), snapshot.when, rememberedFacts(setup->facts[host_])};
    return {};
}

OperationForecast TakeOutWorkflow::forecast(const Snapshot &snapshot, const Plan & /*plan*/) const
{
    OperationForecast seen{WorkflowText::tr("Take %1 out of service").arg(host_), {}, 1, {snapshot.project.cluster}};
    seen.refused = refusalOfHost(snapshot, host_);
    if (seen.refused)
        return seen;
    const Host &host = *snapshot.project.findHost(host_);
    addEvacuationEffects(seen, snapshot, clusterStatus(snapshot.project, snapshot.facts), host, switchover_);
    seen.effects
        << WorkflowText::tr("These services stay stopped, also after a reboot, until you return the host: %1.")
               .arg(heldUnits(snapshot.project, host, snapshot.facts[host_]).join(u", "))
        << WorkflowText::tr("Deployments skip %1 meanwhile. Updates, upgrades and rotations are refused.").arg(host_);
    if (host.has(Role::Postgres) && snapshot.project.backup.type == RepositoryType::None)
        seen.warn(
            WorkflowText::tr("Without a WAL archive, %1 must be reinitialized if it stays away for long.").arg(host_));
    return seen;
}

Plan TakeOutWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const OperationForecast seen = forecast(snapshot, {});
    const Result<PlanContext> context = contextOfReachable(project, snapshot.facts, snapshot.inputs);
    if (seen.refused || !context)
        return {{}, {seen.refused ? *seen.refused : context.error()}};
    const Host &host = *project.findHost(host_);
    const HostFacts &facts = context->factsOf(host);
    const ClusterStatus status = clusterStatus(project, snapshot.facts);
    if (status.isOutOfService(host_) && status.isExcused(host_)
        && facts.file(outOfServiceMarker(project.cluster)).kind == FileKind::File)
        return {};
    OutOfServiceRecord record = outOfServiceRecordIn(project.cluster, snapshot.facts);
    record.insert(host_, entry_);

    Plan plan;
    plan.ownLosses = seen.peril.losses;
    Step &first = appendStep(plan, host_, QStringLiteral("take-out"), seen.title);
    const QString id = first.id;
    first.interrupts = Interruption{host_};
    first.changes.push_back(holdServices(project, heldUnits(project, host, facts), record));
    if (host.has(Role::Postgres))
        first.changes.push_back({WorkflowText::tr("Stop %1").arg(titleOf(clusterService(ServiceId::Patroni))),
                                 {},
                                 {stopMemberCommand(project.patroniUnit(), project.postgres.port)},
                                 {QStringLiteral("PostgreSQL")},
                                 {}});
    Evacuation evacuation = evacuationOf(*context, status, host, id, switchover_);
    evacuation.staysDown = true;
    evacuate(plan, *context, evacuation);
    addRecordCopies(plan, id, snapshot, record);
    // A step of its own, because the drain of the member may need this host's HAProxy until it has ended.
    std::vector<Change> stops = stopBalancer(project, host, facts, status);
    if (isBackupHost(project, host))
        stops.push_back(stopService(ServiceId::BackupServer, project, facts));
    if (host.has(Role::Etcd))
        stops.push_back(stopService(ServiceId::Etcd, project, facts));
    if (!stops.empty())
        appendAfterAll(plan, host_, QStringLiteral("stop-services"), WorkflowText::tr("Stop the other services"))
            .changes = stops;
    return plan;
}

std::optional<PlannedSilence> TakeOutWorkflow::silence(const Snapshot & /*snapshot*/, const Plan & /*plan*/) const
{
    return PlannedSilence{.takenOut = host_};
}

Outcome TakeOutWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                const std::stop_token &stop)
{
    const Advice command = taskCommand(TaskId::Return, "PROJECT %1", host_);
    if (std::optional<Error> failure = failureOf(report)) {
        if (report.startedSteps.contains(host_ + QStringLiteral("/take-out")) && failure->kind != ErrorKind::Blocked)
            failure->hint = joinAdvice(
                {failure->hint,
                 advise(WorkflowText::tr("Take the host out again to continue, or undo that with %1."), {command})});
        return {failure};
    }
    if (!prepared.plan.isEmpty() && !clusterStatus(prepared.project, session.poll(stop)).isExcused(host_))
        return {Error{ErrorKind::NotConverged,
                      WorkflowText::tr("all steps ran, but %1 is still running services of the cluster").arg(host_),
                      advise(WorkflowText::tr("Check with %1."), {taskCommand(TaskId::Status)}),
                      {}}};
    Outcome outcome{std::nullopt, WorkflowText::tr("took %1 out of service").arg(host_)};
    for (const Error &warning : report.warnings)
        outcome.details << warning.what;
    addDetail(outcome, withCommand(WorkflowText::tr("Return it when the work is done."), command));
    return outcome;
}

} // namespace howdah
