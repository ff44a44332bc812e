#include "core/workflow/host/reboot_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/operation/switchover_candidates.h"
#include "core/plan/recipes/haproxy/shared_balancer.h"
#include "core/project/availability/virtual_ip.h"
#include "core/workflow/host/host_work.h"
#include "core/workflow/operation/operation_handler.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// Those that work now, so that a reboot can repair a host without having to.
AwaitedServices workingServices(const ClusterStatus &status, const HostFacts &facts)
{
    const MemberStatus *member = memberOf(status, facts.host);
    const auto balancer = std::ranges::find(status.balancers, facts.host, &BalancerStatus::host);
    if (status.isOutOfService(facts.host))
        return {};
    return {facts.hasQuorum(), member != nullptr && member->state.acceptsConnections(),
            balancer != status.balancers.end() && balancer->runs};
}

} // namespace

WorkflowInfo RebootWorkflow::info(const Project &project) const
{
    return {.name = QStringLiteral("reboot"),
            .task = QStringLiteral("reboots hosts of cluster %1").arg(project.cluster)};
}

Result<Survey> RebootWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return surveyServices(session, stop);
}

Result<> RebootWorkflow::decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop)
{
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    const bool takesAll = hosts_.isEmpty();
    QStringList balancers;
    for (const Host &host : snapshot.project.hosts) {
        if (takesAll && !status.isOutOfService(host.name))
            hosts_ << host.name;
        if (host.has(Role::Haproxy) && hosts_.contains(host.name))
            balancers << host.name;
    }
    hosts_.removeDuplicates();
    // The holder of the virtual IP address comes after the leader, unless it is the only one that could replace that.
    QStringList holders = virtualIpHolders(status.balancers);
    holders.removeIf([&](const QString &host) { return !hosts_.contains(host); });
    const QString candidate = flawlessCandidate(status, holders);
    switchover_ = candidate.isEmpty() ? std::get<Switchover>(decided(Switchover{}, status)) : Switchover{candidate};
    switchover_.followsRestarts = true;
    std::ranges::stable_sort(hosts_, {}, [&](const QString &host) {
        return host == status.leader           ? 3
               : !holders.contains(host)       ? (host == switchover_.candidate ? 0 : 1)
               : host == switchover_.candidate ? 2
                                               : 4;
    });
    const Result<Survey> setup = balancers.isEmpty() ? Survey() : surveySetupOf(balancers, session, stop);
    if (!setup)
        return fail(setup.error());
    for (const QString &host : std::as_const(balancers))
        std::ranges::copy(
            sharedBalancerNotes(snapshot.project.cluster, hostIn(setup->facts, host), SharedEffect::Reboot),
            std::back_inserter(sharedBalancers_));
    return {};
}

OperationForecast RebootWorkflow::forecast(const Snapshot &snapshot, const Plan & /*plan*/) const
{
    OperationForecast seen{hosts_.size() == 1 ? WorkflowText::tr("Reboot %1").arg(hosts_.first())
                                              : WorkflowText::tr("Rolling reboot of %1").arg(hosts_.join(u", ")),
                           {},
                           1,
                           {snapshot.project.cluster}};
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    if (hosts_.size() > 1)
        seen.effects << WorkflowText::tr("Each host is rebooted after the previous one has caught up. The rolling "
                                         "reboot stops at the first failure.");
    for (const QString &host : hosts_) {
        seen.refused = seen.refused ? seen.refused : refusalOfHost(snapshot, host);
        if (!seen.refused)
            addEvacuationEffects(seen, snapshot, status, *snapshot.project.findHost(host), switchover_);
    }
    for (const Note &note : sharedBalancers_)
        seen.warn(WorkflowText::tr("This operation %1 (%2).").arg(note.what, note.hint));
    return seen;
}

Plan RebootWorkflow::plan(const Snapshot &snapshot) const
{
    const OperationForecast seen = forecast(snapshot, {});
    const Result<PlanContext> context = contextOfReachable(snapshot.project, snapshot.facts, snapshot.inputs);
    if (seen.refused || !context)
        return {{}, {seen.refused ? *seen.refused : context.error()}};
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    const Command reboot = Command::program({QStringLiteral("systemctl"), QStringLiteral("reboot")})
                               .reboot()
                               .within(std::chrono::minutes(5));
    Plan plan;
    plan.ownLosses = seen.peril.losses;
    for (const QString &name : hosts_) {
        const Host &host = *snapshot.project.findHost(name);
        const QString title = WorkflowText::tr("Reboot %1").arg(name);
        Step &step = appendAfterAll(plan, name, QStringLiteral("reboot"), title);
        step.interrupts = Interruption{name};
        step.changes = awaitServices(*context, host, workingServices(status, context->factsOf(host)));
        step.changes.insert(step.changes.begin(), {title, {}, {reboot}, {WorkflowText::tr("the whole host")}, {}});
        if (hasVirtualIp(snapshot.project)) {
            const std::vector<Change> stops = stopBalancer(snapshot.project, host, context->factsOf(host), status);
            step.changes.insert(step.changes.begin(), stops.begin(), stops.end());
        }
        evacuate(plan, *context, evacuationOf(*context, status, host, step.id, switchover_));
    }
    return plan;
}

std::optional<PlannedSilence> RebootWorkflow::silence(const Snapshot & /*snapshot*/, const Plan & /*plan*/) const
{
    return PlannedSilence();
}

Outcome RebootWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                               const std::stop_token &stop)
{
    QStringList remaining = hosts_;
    std::optional<Error> failure = failureOf(report);
    if (failure) {
        remaining.removeIf(
            [&](const QString &host) { return report.finishedSteps.contains(host + QStringLiteral("/reboot")); });
        if (!remaining.isEmpty())
            failure->hint =
                joinAdvice({failure->hint, advise(WorkflowText::tr("To continue with the remaining hosts, run %1."),
                                                  {taskCommand(TaskId::Reboot, "PROJECT %1", remaining.join(u' '))})});
        return {failure};
    }
    Outcome outcome{std::nullopt, WorkflowText::tr("rebooted %1").arg(hosts_.join(u", "))};
    if (const QString leader = clusterStatus(prepared.project, session.poll(stop)).leader; !leader.isEmpty())
        outcome.details << WorkflowText::tr("%1 is the leader").arg(leader);
    for (const Error &warning : report.warnings)
        outcome.details << warning.what;
    return outcome;
}

} // namespace howdah
