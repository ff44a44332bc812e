#include "core/workflow/give_back/give_back_workflow.h"

#include "core/workflow/give_back/give_back.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

WorkflowInfo GiveBackWorkflow::info(const Project &project) const
{
    return {QStringLiteral("give-back"),
            QStringLiteral("undoes the adoption of cluster %1").arg(project.cluster),
            WorkflowInfo::Locks::AllHosts,
            true,
            false,
            WorkflowText::tr("Undo adoption"),
            true};
}

Result<Survey> GiveBackWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAllHosts(session.project(), session.survey({.timeSync = false}, stop));
}

Plan GiveBackWorkflow::plan(const Snapshot &snapshot) const
{
    return planGiveBack(snapshot.project, snapshot.facts, snapshot.inputs);
}

OperationForecast GiveBackWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen = Workflow::forecast(snapshot, plan);
    seen.downtime = WorkflowText::tr("All clients are disconnected.");
    seen.warn(WorkflowText::tr(
        "Afterward, clients must connect directly to the original primary. Howdah's load balancers and "
        "automatic failover will no longer work."));
    return seen;
}

Outcome GiveBackWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop)
{
    if (prepared.plan.isEmpty())
        return {std::nullopt, WorkflowText::tr("There are no adopted servers. Nothing was changed.")};
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    const Result<Survey> found = survey(session, stop);
    if (!found)
        return {found.error()};
    if (!planGiveBack(prepared.project, found->facts, prepared.inputs).isEmpty())
        return {Error{ErrorKind::NotConverged,
                      WorkflowText::tr("all steps ran, but the adoption is not completely undone"),
                      WorkflowText::tr(
                          "Run the command again. If the same steps remain, something on the hosts is reverting them."),
                      {}}};
    return {
        std::nullopt,
        WorkflowText::tr("The original servers are running again."),
        {WorkflowText::tr(
            "etcd and HAProxy remain installed but are unused. Another deployment would adopt the servers again.")}};
}

} // namespace howdah
