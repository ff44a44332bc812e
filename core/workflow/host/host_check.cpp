#include "core/workflow/host/host_check.h"

#include "core/cluster/status/cluster_operation.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/workflow/condition_gate.h"
#include "core/workflow/host/host_work.h"
#include "core/workflow/operation/operation_handler.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

Result<HostVerdict> mayGoDown(const Snapshot &snapshot, const QString &host)
{
    if (const std::optional<Error> refused = refusalOfHost(snapshot, host))
        return fail(*refused);
    const Project &project = snapshot.project;
    const ClusterStatus status = clusterStatus(project, snapshot.facts);
    const Switchover switchover = std::get<Switchover>(decided(Switchover{}, status));
    std::vector<OperationIntent> intents{{OperationClass::TakeOut, host}};
    if (host == status.leader)
        intents.push_back({OperationClass::Switchover, host, switchover.candidate});
    std::vector<Condition> found = conditionsIn(project, snapshot.facts, snapshot.when, intents);

    OperationForecast seen;
    addEvacuationEffects(seen, snapshot, status, *project.findHost(host), switchover);
    if (seen.refused)
        found.push_back({Gate::Refuse, seen.refused->code, host, seen.refused->what, seen.refused->hint});
    for (const Loss &loss : seen.peril.losses)
        found.push_back({Gate::Confirm, QStringLiteral("slot-lost"), host,
                         WorkflowText::tr("A switchover would lose %1.").arg(loss.what)});
    if (const auto operation = operationOf(project, snapshot.facts);
        operation && (operation->isRunning || operation->reach != OperationReach::Nothing))
        found.push_back({Gate::Refuse,
                         name(operation->isRunning ? AlertKind::OperationRunning : AlertKind::OperationInterrupted),
                         {},
                         operationText(*operation, snapshot.when)});
    for (const HaproxyInstance &other : otherHaproxyInstances(project.cluster, snapshot.facts[host]))
        found.push_back({Gate::Warn, QStringLiteral("shared-balancer"), host,
                         WorkflowText::tr("%1 also runs %2, which this answer does not cover.").arg(host, other.unit)});
    std::ranges::stable_sort(found, std::greater(), &Condition::gate);

    HostVerdict verdict;
    for (const Condition &condition : found) {
        if (std::ranges::count(verdict.conditions, condition.what, &Condition::what) == 0)
            verdict.conditions.push_back(condition);
    }
    if (!found.empty() && found.front().gate >= Gate::Confirm)
        verdict.answer = HostVerdict::Answer::No;
    else if (host == status.leader)
        verdict.answer = HostVerdict::Answer::AfterTakeOut;
    return verdict;
}

} // namespace howdah
