#include "core/workflow/vacuum/vacuum_workflow.h"

#include "core/base/sql_text.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/run/survey/watch.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// The server resolves and quotes the names, all before the first table is processed. Without TRUNCATE, VACUUM takes no exclusive lock, which
/// would also cancel queries on the replicas.
QString vacuumSql(const VacuumOrder &order)
{
    const QString command = order.mode == VacuumOrder::Mode::AnalyzeOnly ? QStringLiteral("ANALYZE")
                            : order.mode == VacuumOrder::Mode::Freeze
                                ? QStringLiteral("VACUUM (FREEZE, ANALYZE, TRUNCATE false)")
                                : QStringLiteral("VACUUM (ANALYZE, TRUNCATE false)");
    if (order.tables.isEmpty())
        return command + QStringLiteral(";\n");
    QStringList names;
    for (const QString &table : order.tables)
        names << sqlLiteral(table);
    return QStringLiteral("SELECT '%1 ' || array_to_string(ARRAY[%2]::regclass[], ', ') \\gexec\n")
        .arg(command, names.join(u", "));
}

} // namespace

WorkflowInfo VacuumWorkflow::info(const Project &) const
{
    return {QStringLiteral("vacuum"), {}, WorkflowInfo::Locks::None};
}

Result<Survey> VacuumWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const auto request = [](const Project &project, const Host &host) {
        return watchRequest(project, host, Look::Services);
    };
    return requireAnyHost(session.project(), session.survey({.request = request}, stop));
}

QString VacuumWorkflow::title() const
{
    const QString subject = order_.tables.isEmpty() ? WorkflowText::tr("all tables") : order_.tables.join(u", ");
    return (order_.mode == VacuumOrder::Mode::AnalyzeOnly ? WorkflowText::tr("Analyze %1 in %2")
                                                          : WorkflowText::tr("Vacuum %1 in %2"))
        .arg(subject, order_.database);
}

Plan VacuumWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const ClusterStatus status = clusterStatus(project, snapshot.facts);
    if (!snapshot.facts.contains(status.leader))
        return {{},
                {uncheckedLeader(status).value_or(
                    refusal("no-leader", WorkflowText::tr("cluster %1 has no leader").arg(project.cluster),
                            advise(WorkflowText::tr("Find the cause with %1."), {taskCommand(TaskId::Status)})))}};
    const QString sql = vacuumSql(order_);
    const Command run = Command::script(hostScript("vacuum.sh"), {QString::number(project.postgres.port),
                                                                  project.packages.repository.binDir, order_.database})
                            .as(QStringLiteral("postgres"))
                            .withInput(sql.toUtf8())
                            .within(std::chrono::hours(72))
                            .shownAs(sql.trimmed());
    Plan plan;
    appendStep(plan, status.leader, QStringLiteral("vacuum"), title()).changes.push_back({title(), {}, {run}, {}, {}});
    return plan;
}

OperationForecast VacuumWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen = Workflow::forecast(snapshot, plan);
    seen.effects = {WorkflowText::tr("Reads and writes continue. A change of a table's definition waits, and "
                                     "queries on that table then wait behind it."),
                    WorkflowText::tr("It is not throttled, so it adds I/O and WAL. You can stop it at any time.")};
    return seen;
}

Outcome VacuumWorkflow::verify(const Prepared &, const RunReport &report, ClusterSession &, const std::stop_token &)
{
    if (std::optional<Error> failure = failureOf(report))
        return {failure};
    return {std::nullopt, WorkflowText::tr("%1: done").arg(title())};
}

} // namespace howdah
