#include "core/workflow/restore/table/extract_workflow.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/context.h"
#include "core/tools/host_program.h"
#include "core/workflow/restore/copies/kept_copy_workflow.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/point_in_time/restore_picture.h"
#include "core/workflow/restore/recover/recovery_request.h"
#include "core/workflow/restore/recovery_plan.h"
#include "core/workflow/restore/table/dump_download.h"
#include "core/workflow/workflow_text.h"

#include <QJsonDocument>

#include <algorithm>

namespace howdah {

namespace {

/// Of the member that restores.
QString restoringDataDirectory(const RecoveryPicture &picture)
{
    const auto step = std::ranges::find(picture.steps, RecoveryAct::RestoreCopy, &RecoveryStep::act);
    return step == picture.steps.end() ? QString() : step->directory;
}

QString dumpOnHost(const QString &copy)
{
    return copy + QStringLiteral(".dump");
}

/// The load reaches the replicas through replication, and must not fill their disks.
QJsonObject replicaSpace(const ClusterStatus &status)
{
    QJsonObject space;
    for (const MemberStatus &member : status.members) {
        if (member.name != status.leader && member.freeBesideData)
            space.insert(member.name, *member.freeBesideData);
    }
    return space;
}

Error withHint(Error error, const Advice &sentence)
{
    error.hint = joinAdvice({error.hint, sentence});
    return error;
}

} // namespace

ExtractWorkflow::ExtractWorkflow(RestoreOrder restore, ExtractOrder order)
    : restore_(std::move(restore)), order_(std::move(order))
{
    restore_.onlyCopy = true;
    restore_.inPlace = false;
    restore_.temporary = true;
    if (restore_.target.kind == TargetKind::BeforeDrop)
        restore_.target.value = QString::fromUtf8(
            QJsonDocument(QJsonArray{order_.database, order_.schema, order_.table}).toJson(QJsonDocument::Compact));
}

WorkflowInfo ExtractWorkflow::info(const Project &project) const
{
    return {.name = QStringLiteral("restore"),
            .task = QStringLiteral("recovers a table or database of cluster %1").arg(project.cluster),
            .isRestore = true,
            .activity = QStringLiteral("recover-table")};
}

Result<Survey> ExtractWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAnyHost(session.project(), session.survey(restoreSurvey(restore_), stop));
}

/// The member with the most free space can be another one a moment later.
Result<> ExtractWorkflow::decide(Snapshot &snapshot, ClusterSession &, const std::stop_token &)
{
    if (!order_.isDump())
        return {};
    restore_.on = picture(snapshot).restore.on;
    return checkDumpFile(order_.file);
}

RecoveryPicture ExtractWorkflow::picture(const Snapshot &snapshot) const
{
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    const QString &leader = status.leader;
    RestoreOrder restore = restore_;
    if (!order_.isDump() && restore.on.isEmpty())
        restore.on = leader;
    RecoveryPicture picture = restorePicture(snapshot.project, snapshot.facts, restore, snapshot.when);
    OperationForecast &forecast = picture.forecast;
    const QString on = picture.restore.on;
    forecast.title = WorkflowText::tr("Recover %1 as of %2").arg(order_.subject(), describe(restore.target));
    if (!forecast.refused && !order_.isDump() && on != leader)
        forecast.refused =
            refusal("leader-required",
                    WorkflowText::tr("cannot load from %1: the restore must run on the leader, %2").arg(on, leader),
                    WorkflowText::tr("omit the member, or recover to a dump file"));
    const bool searches = restore.target.kind == TargetKind::BeforeDrop;
    if (searches && order_.table.isEmpty())
        forecast.refused =
            refusal("unsupported-request", WorkflowText::tr("a DROP or TRUNCATE can be found only for a table"),
                    WorkflowText::tr("specify the table, or choose another recovery target"));
    if (forecast.refused) {
        picture.verdict = RecoveryVerdict::Refused;
        picture.summary = forecast.refused->what;
        picture.steps.clear();
        return picture;
    }
    picture.summary = forecast.title + QLatin1Char('.');
    forecast.effects =
        forecast.effects.mid(0, searches ? 1 : 0)
        + QStringList{
            WorkflowText::tr("%1 restores a temporary copy of the cluster, and removes it afterward. The cluster stays "
                             "available.")
                .arg(on),
            (order_.isDump()
                 ? WorkflowText::tr("The dump is saved on this computer as %1.")
                 : WorkflowText::tr("The data is loaded into the running cluster as %1. No existing data is "
                                    "changed."))
                .arg(order_.destination())};
    if (!order_.isDump())
        forecast.warn(logicalEffectsOfRecoveryFrom(order_.database, !order_.table.isEmpty(), status.logical));
    return picture;
}

Command ExtractWorkflow::command(const Snapshot &snapshot, const char *mode, const QString &copy) const
{
    const Project &project = snapshot.project;
    const QJsonObject order{{QStringLiteral("mode"), QLatin1String(mode)},
                            {QStringLiteral("port"), project.postgres.port},
                            {QStringLiteral("copy"), copy},
                            {QStringLiteral("bin"), project.packages.repository.binDir},
                            {QStringLiteral("live_socket"), QStringLiteral("/var/run/postgresql")},
                            {QStringLiteral("patroni_config"), ClusterPaths(project.cluster).patroniConfig()},
                            {QStringLiteral("database"), order_.database},
                            {QStringLiteral("schema"), order_.schema},
                            {QStringLiteral("table"), order_.table},
                            {QStringLiteral("new_schema"), order_.newSchema},
                            {QStringLiteral("new_name"), order_.newName},
                            {QStringLiteral("file"), dumpOnHost(copy)},
                            {QStringLiteral("replica_space"), replicaSpace(clusterStatus(project, snapshot.facts))}};
    return hostProgram("extract.main", order);
}

Plan ExtractWorkflow::plan(const Snapshot &snapshot) const
{
    const RecoveryPicture planned = picture(snapshot);
    Plan restoring = planRecovery(snapshot.project, planned, {});
    if (!restoring.blocked.empty())
        return restoring;
    const QString data = restoringDataDirectory(planned);
    const QString copy = restoredCopy(data, planned.restore);
    Plan plan;
    const auto add = [&](const char *name, const QString &title, const Command &command) -> Step & {
        Step &step = appendStep(plan, planned.restore.on, QLatin1String(name), title);
        step.changes.push_back({title, {}, {command}, {}, {}});
        return step;
    };
    if (!order_.isDump()) { // before a restore that can take hours
        const Step &check =
            add("check-name", WorkflowText::tr("Check that the name %1 is free").arg(order_.destination()),
                command(snapshot, "check", data).shownAs(WorkflowText::tr("query the system catalogs")));
        restoring.steps.front().needs << check.id;
    }
    plan.steps.insert(plan.steps.end(), restoring.steps.begin(), restoring.steps.end());
    add("extract",
        order_.isDump() ? WorkflowText::tr("Dump %1").arg(order_.subject())
                        : WorkflowText::tr("Load %1 as %2").arg(order_.subject(), order_.destination()),
        command(snapshot, order_.isDump() ? "dump" : "load", copy)
            .detached(QStringLiteral("restore-extract"))
            .whileAdvancing()
            .shownAs(order_.isDump() ? QStringLiteral("pg_dump >") + dumpOnHost(copy)
                                     : QStringLiteral("pg_dump | pg_restore")));
    add("remove-copy", WorkflowText::tr("Remove the temporary copy"), removeKeptCopy(data, copy.mid(data.size())))
        .optional = true;
    return plan;
}

OperationForecast ExtractWorkflow::forecast(const Snapshot &snapshot, const Plan &) const
{
    return picture(snapshot).forecast;
}

/// The commands contain the replicas' free space, which changes all the time.
Result<> ExtractWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    const bool isSame = std::ranges::equal(reviewed.plan.steps, current.plan.steps, {}, &Step::id, &Step::id)
                        && picture(reviewed).restore.leaderTimeline == picture(current).restore.leaderTimeline;
    return isSame ? Result<>() : fail(planIsStale());
}

Result<> ExtractWorkflow::beforeRun(const Prepared &)
{
    return order_.isDump() ? checkDumpFile(order_.file) : Result<>();
}

Result<> ExtractWorkflow::fetchDump(const QString &host, const QString &copy, const ExtractReport &report,
                                    ClusterSession &session, const std::stop_token &stop) const
{
    const QString remote = dumpOnHost(copy);
    Transport &transport = *session.transports().value(host);
    session.notify(WorkflowText::tr("downloading %1 from %2").arg(bytesText(report.bytes), host));
    if (const Result<> saved = downloadDump(transport, remote, report.sha256, order_.file, stop); !saved)
        return fail(withHint(saved.error(), WorkflowText::tr("The complete dump remains on %1 as %2. Copy it from "
                                                             "there, then remove it.")
                                                .arg(host, remote)));
    const Result<CommandOutput> removed = transport.run(
        Command::program({QStringLiteral("rm"), QStringLiteral("-f"), remote}).as(QStringLiteral("postgres")), {});
    if (!removed || removed->status != 0)
        session.notify(WorkflowText::tr("could not remove %1 on %2").arg(remote, host));
    return {};
}

Outcome ExtractWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                const std::stop_token &stop)
{
    const RecoveryPicture planned = picture(prepared);
    const QString &on = planned.restore.on;
    const QString copy = restoredCopy(restoringDataDirectory(planned), planned.restore);
    const auto idOf = [&](const QString &step) { return on + QLatin1Char('/') + step; };
    const Advice leftOver = advise(WorkflowText::tr("The temporary copy %1 is kept; remove it with %2."),
                                   {on + QLatin1Char(':') + copy, taskCommand(TaskId::Copies, "--remove")});
    const std::optional<ExtractReport> extracted =
        parseExtractReport(report.outputs.value(idOf(QStringLiteral("extract"))).value_or(CommandOutput()).out);
    if (!extracted) {
        Error error = failureOf(report).value_or(
            Error{ErrorKind::NotConverged, WorkflowText::tr("the recovery on %1 reported no result").arg(on), {}, {}});
        if (error.kind == ErrorKind::RemoteExit
            && report.startedSteps == QStringList{idOf(QStringLiteral("check-name"))})
            error.kind = ErrorKind::Blocked;
        const bool hasCopy = report.startedSteps.contains(idOf(name(RecoveryAct::RestoreCopy)));
        return {hasCopy ? withHint(error, leftOver) : error};
    }
    if (const Result<> saved = order_.isDump() ? fetchDump(on, copy, *extracted, session, stop) : Result<>(); !saved)
        return {saved.error()};
    result_ = extracted;
    const QByteArray restored =
        report.outputs.value(idOf(name(RecoveryAct::RestoreCopy))).value_or(CommandOutput()).out;
    addDrops(*result_, restoreReportIn(restored).value_or(RestoreReport()).drops);
    Advice summary = order_.isDump()
                         ? WorkflowText::tr("dumped %1 to %2 on this computer (%3)")
                               .arg(order_.subject(), order_.file, bytesText(extracted->bytes))
                         : WorkflowText::tr("recovered %1 as %2").arg(order_.subject(), order_.destination());
    if (!report.finishedSteps.contains(idOf(QStringLiteral("remove-copy")))) {
        result_->notes << leftOver;
        summary.tasks = leftOver.tasks;
    }
    const QString rows = order_.table.isEmpty()
                             ? WorkflowText::tr("Tables: %1, rows: %2").arg(extracted->tables).arg(extracted->rows)
                             : WorkflowText::tr("Rows: %1").arg(extracted->rows);
    return {.summary = summary, .details = QStringList{rows} + result_->notes, .snippets = result_->statements};
}

} // namespace howdah
