#include "core/workflow/users/repair_access_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/status/cluster_status.h"
#include "core/plan/recipes/users/users_recipe.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

WorkflowInfo RepairAccessWorkflow::info(const Project &project) const
{
    return {QStringLiteral("repair-access"), QStringLiteral("repairs access in cluster %1").arg(project.cluster)};
}

Result<Survey> RepairAccessWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAnyHost(session.project(), session.survey({.live = true}, stop));
}

Result<QStringList> RepairAccessWorkflow::readDifferences(const Snapshot &snapshot, const ClusterSession &session,
                                                          const std::stop_token &stop) const
{
    const AccessReport report = readAccessReport(snapshot.project, {snapshot.facts, session.transports(), {}}, stop);
    if (!report.logins)
        return fail(refusal("no-leader", WorkflowText::tr("could not read the privileges on the leader"),
                            advise(WorkflowText::tr("find the cause with %1"), {taskCommand(TaskId::Status)})));
    QStringList differences;
    for (const AccessFinding &finding : report.findings) {
        if (finding.subject == subject_ && finding.kind == u"unreadable")
            return fail(ErrorKind::RemoteExit, findingText(finding));
        if (finding.subject == subject_ && isRepairable(finding))
            differences << findingText(finding);
    }
    return differences;
}

Result<> RepairAccessWorkflow::decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop)
{
    const Result<QStringList> differences = readDifferences(snapshot, session, stop);
    if (!differences)
        return fail(differences.error());
    differences_ = *differences;
    return {};
}

Plan RepairAccessWorkflow::plan(const Snapshot &snapshot) const
{
    const QString leader = clusterStatus(snapshot.project, snapshot.facts).leader;
    if (differences_.isEmpty() || !snapshot.facts.contains(leader))
        return {{},
                {{ErrorKind::Usage,
                  WorkflowText::tr("no role or database named %1 needs a repair").arg(subject_),
                  advise(WorkflowText::tr("list the differences with %1"), {taskCommand(TaskId::Users, "PROJECT")}),
                  {}}}};
    Plan plan;
    const QString title = WorkflowText::tr("Repair the access of %1").arg(subject_);
    const Command repair = accessProgram(snapshot.project, "repair", {subject_}).whileAdvancing().shownAs(title);
    appendStep(plan, leader, QStringLiteral("repair-access"), title).changes.push_back({title, {}, {repair}, {}, {}});
    return plan;
}

OperationForecast RepairAccessWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast forecast = Workflow::forecast(snapshot, plan);
    forecast.title = WorkflowText::tr("Repair the access of %1").arg(subject_);
    forecast.warnings = differences_;
    forecast.warnings << WorkflowText::tr("The repair undoes these differences, even if they were intended.");
    forecast.effects = forecast.warnings;
    return forecast;
}

Outcome RepairAccessWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                     const std::stop_token &stop)
{
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    const Result<QStringList> left = readDifferences(prepared, session, stop);
    if (!left)
        return {left.error()};
    if (!left->isEmpty())
        return {Error{ErrorKind::NotConverged,
                      WorkflowText::tr("the access of %1 still differs after the repair").arg(subject_),
                      WorkflowText::tr("Run the command again."), left->join(u'\n')}};
    return {std::nullopt, WorkflowText::tr("repaired the access of %1").arg(subject_)};
}

} // namespace howdah
