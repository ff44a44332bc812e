#include "core/workflow/migrate/migration_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/ask_server.h"
#include "core/run/diagnosis/diagnosis.h"
#include "core/run/survey/watch.h"
#include "core/workflow/migrate/migration_text.h"
#include "core/workflow/upgrade/upgrade_cluster.h"
#include "core/workflow/workflow_text.h"

#include <QUuid>

#include <algorithm>
#include <array>

namespace howdah {

// A copy takes no lock, so that it cannot prevent a failover. The programs exclude each other on the leader.
WorkflowInfo MigrationWorkflow::info(const Project &project) const
{
    constexpr std::array names{"migrate-check", "migrate-start", "migrate-cutover", "migrate-abort"};
    return {QLatin1String(names.at(static_cast<std::size_t>(order_.action))),
            QStringLiteral("ends a migration into cluster %1").arg(project.cluster),
            order_.action < MigrationOrder::Action::Cutover ? WorkflowInfo::Locks::None
                                                            : WorkflowInfo::Locks::ReachableHosts};
}

Result<Survey> MigrationWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const auto request = [](const Project &project, const Host &host) {
        return watchRequest(project, host, Look::Services);
    };
    Result<Survey> found = session.survey({.live = true, .request = request}, stop);
    return (order_.source.isEmpty() ? requireAnyHost : requireAllHosts)(session.project(), std::move(found));
}

/// For a migration that has begun, the source may be given again to replace its password.
Result<> MigrationWorkflow::chooseRequest(const Snapshot &snapshot)
{
    Result<QJsonObject> request = migrationRequest(snapshot.project, order_);
    if (!request)
        return fail(request.error());
    request->insert(u"id", QUuid::createUuid().toString(QUuid::Id128));
    const MigrationCourse course(snapshot, order_, inspection_);
    if (course.hasBegun()) {
        const QJsonObject begun = course.request();
        if (order_.databases.isEmpty())
            request->insert(u"databases", begun.value(u"databases"));
        if (order_.owner.isEmpty())
            request->insert(u"owner", begun.value(u"owner"));
        request->insert(u"owners", begun.value(u"owners"));
        for (const QString &key : QStringLiteral("conninfo default_database online databases owner").split(u' ')) {
            if (request->value(key) != begun.value(key))
                return fail(refusalDuringMigration(snapshot.facts).value_or(Error()));
        }
        request->insert(u"id", begun.value(u"id"));
    }
    inspection_.request = *request;
    return {};
}

Result<> MigrationWorkflow::inspect(const Snapshot &snapshot, const QString &member, const char *mode,
                                    const ClusterSession &session, const std::stop_token &stop)
{
    const MigrationCourse course(snapshot, order_, inspection_);
    const char *module = order_.action == MigrationOrder::Action::Cutover ? "migrate.cutover" : "migrate.prepare";
    const Command command = course.program(module, mode).shownAs(WorkflowText::tr("inspect the source"));
    const Result<QByteArray> output = askServer(*session.transports().value(member), member, command, stop);
    if (!output && output.error().kind != ErrorKind::RemoteExit)
        return fail(output.error());
    if (!output) {
        Error error = output.error();
        error.kind = ErrorKind::Blocked;
        error.what = WorkflowText::tr("%1 could not check the migration").arg(member);
        return fail(explained(error));
    }
    const QJsonObject result = migrationResultIn(*output);
    for (const MigrationFinding &finding : migrationFindings(result, member))
        inspection_.findings.push_back(finding);
    if (member == course.leader)
        inspection_.report = result;
    if (member == course.leader && !inspection_.request.isEmpty()) {
        inspection_.request.insert(u"databases", result.value(u"databases"));
        inspection_.request.insert(u"owners", result.value(u"owners"));
    }
    return {};
}

Result<> MigrationWorkflow::decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop)
{
    using enum MigrationOrder::Action;
    if (!order_.password.isEmpty())
        snapshot.inputs.secrets.insert(sourcePasswordSecret, order_.password); // to mask it
    const MigrationCourse course(snapshot, order_, inspection_);
    if (course.refused() || order_.action == Abort || course.replacesPassword())
        return {};
    if (order_.action == Cutover) {
        const bool isNew = course.migration && course.migration->phase <= MigrationStatus::Phase::Ready
                           && !course.migration->locksSource;
        return isNew ? inspect(snapshot, course.leader, "preview", session, stop) : Result<>();
    }
    if (Result<> chosen = order_.source.isEmpty() ? Result<>() : chooseRequest(snapshot); !chosen)
        return chosen;
    if (order_.action == Start && course.continuesCopy())
        return {};
    session.notify(WorkflowText::tr("inspecting the source"));
    Result<> inspected = inspect(snapshot, course.leader, "check", session, stop);
    const bool probes =
        !order_.source.isEmpty() && std::ranges::none_of(inspection_.findings, &MigrationFinding::blocks);
    for (const QString &member : probes ? memberNames(snapshot.project) : QStringList()) {
        if (inspected && member != course.leader)
            inspected = inspect(snapshot, member, "probe", session, stop);
    }
    return inspected;
}

Plan MigrationWorkflow::plan(const Snapshot &snapshot) const
{
    return planMigration({snapshot, order_, inspection_});
}

OperationForecast MigrationWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast forecast = migrationForecast({snapshot, order_, inspection_});
    forecast.peril = {snapshot.project.cluster, plan.losses()};
    if (plan.blocked.size() > 1) { // the first one alone would take a run for each
        QStringList all;
        for (const Error &blocker : plan.blocked)
            all << blocker.what + QStringLiteral(". ") + blocker.hint;
        forecast.refused =
            refusal(plan.blocked.front().code == u"migration-unaccepted" ? "migration-unaccepted" : "migration-blocked",
                    WorkflowText::tr("the migration has %1 blockers").arg(all.size()), all.join(u'\n'));
    }
    return forecast;
}

Outcome MigrationWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession & /*session*/,
                                  const std::stop_token & /*stop*/)
{
    const MigrationCourse course(prepared, order_, inspection_);
    for (const Result<CommandOutput> &output : report.outputs) {
        if (const QJsonObject result = migrationResultIn(output.value_or(CommandOutput()).out); !result.isEmpty())
            result_ = result;
    }
    std::optional<Error> error = failureOf(report);
    if (error && error->kind == ErrorKind::Cancelled
        && report.startedSteps.contains(course.leader + QStringLiteral("/migration-copy")))
        error->hint = advise(WorkflowText::tr("The copy continues on %1. Follow or abort it with %2."),
                             {course.leader, taskCommand(TaskId::Migrate, "PROJECT")});
    for (const MigrationFinding &finding : migrationFindings(result_, course.leader)) {
        inspection_.findings.push_back(finding);
        error = finding.error;
    }
    return error ? Outcome{error} : migrationOutcome(course, result_);
}

} // namespace howdah
