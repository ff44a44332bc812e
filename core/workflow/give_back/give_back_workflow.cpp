#include "core/workflow/give_back/give_back_workflow.h"

#include "core/workflow/give_back/give_back.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

WorkflowInfo GiveBackWorkflow::info(const Project &project) const
{
    return {QStringLiteral("give-back"),
            QStringLiteral("gives back cluster %1").arg(project.cluster),
            WorkflowInfo::Locks::AllHosts,
            true,
            false,
            WorkflowText::tr("Give back")};
}

Result<Survey> GiveBackWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAllHosts(session.project(), session.survey({.timeSync = false}, stop));
}

Plan GiveBackWorkflow::plan(const Snapshot &snapshot) const
{
    return planGiveBack(snapshot.project, snapshot.facts, snapshot.inputs);
}

Outcome GiveBackWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop)
{
    if (prepared.plan.isEmpty())
        return {std::nullopt, WorkflowText::tr("No server is adopted. Nothing was changed.")};
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    const Result<Survey> found = survey(session, stop);
    if (!found)
        return {found.error()};
    if (!planGiveBack(prepared.project, found->facts, prepared.inputs).isEmpty())
        return {Error{ErrorKind::NotConverged,
                      WorkflowText::tr("every step ran, but the adoption is not completely undone"),
                      WorkflowText::tr("Run it again. If the same steps remain, something on the hosts reverts them."),
                      {}}};
    return {std::nullopt,
            WorkflowText::tr("The original servers are running again."),
            {WorkflowText::tr("etcd and HAProxy are still installed, and unused. A deployment would adopt the servers "
                              "again.")}};
}

} // namespace howdah
