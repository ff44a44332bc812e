#include "core/workflow/backup/restore_point_workflow.h"

#include "core/base/amount.h"
#include "core/base/line_splitter.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/restorable.h"
#include "core/plan/context.h"
#include "core/project/repositories.h"
#include "core/project/target/recovery_target.h"
#include "core/run/survey/watch.h"
#include "core/tools/host_program.h"
#include "core/workflow/workflow_text.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace howdah {

namespace {

constexpr QLatin1String pointMarker("howdah-point ");

std::optional<Error> refusalOfPoint(const Snapshot &snapshot, const ClusterStatus &status, const QString &name)
{
    const Project &project = snapshot.project;
    if (const Result<RecoveryTarget> target = parseRecoveryTarget(TargetKind::Name, name); !target)
        return target.error();
    if (std::optional<Error> foreign = refusalOfForeign(project))
        return foreign;
    if (project.backup.type == RepositoryType::None)
        return refusal("no-repository", WorkflowText::tr("%1 has no backup repository").arg(project.cluster),
                       WorkflowText::tr("Set up backups, and deploy."));
    if (!snapshot.facts.contains(status.leader))
        return uncheckedLeader(status).value_or(
            refusal("no-leader", WorkflowText::tr("cluster %1 has no leader").arg(project.cluster),
                    advise(WorkflowText::tr("Find the cause with %1."), {taskCommand(TaskId::Status)})));
    return std::nullopt;
}

/// Why a restore from this repository would not reach the point; "" = it would.
QString obstacleToPoint(const Prepared &prepared, const QJsonObject &result)
{
    if (!result[u"archived"].toBool())
        return printable(result[u"error"].toString());
    const ClusterStatus status = clusterStatus(prepared.project, prepared.facts);
    const QString gap = restorable(status.withOnlyRepository(result[u"repository"].toInt()), prepared.facts).missing;
    return gap.isEmpty() ? gap : WorkflowText::tr("the earlier WAL file %1 is missing").arg(gap);
}

} // namespace

WorkflowInfo RestorePointWorkflow::info(const Project &) const
{
    return {QStringLiteral("restore-point"), {}, WorkflowInfo::Locks::None};
}

Result<Survey> RestorePointWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const auto request = [](const Project &project, const Host &host) {
        return watchRequest(project, host, Look::Repository);
    };
    return requireAnyHost(session.project(), session.survey({.request = request}, stop));
}

Plan RestorePointWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const ClusterStatus status = clusterStatus(project, snapshot.facts);
    if (const std::optional<Error> refused = refusalOfPoint(snapshot, status, name_))
        return {{}, {*refused}};
    QJsonArray repositories;
    for (const Repository &repository : repositoriesOf(project))
        repositories << repository.number;
    const ClusterPaths paths(project.cluster);
    const MemberStatus *leader = memberOf(status, status.leader);
    const QString parent = leader == nullptr ? QString() : leader->dataDirectory.section(u'/', 0, -2);
    const Command create =
        hostProgram("restore.point", {{QStringLiteral("copy"), QString()},
                                      {QStringLiteral("bin"), QString()},
                                      {QStringLiteral("port"), project.postgres.port},
                                      {QStringLiteral("live_socket"), QStringLiteral("/var/run/postgresql")},
                                      {QStringLiteral("patroni_config"), paths.patroniConfig()},
                                      {QStringLiteral("stanza"), project.cluster},
                                      {QStringLiteral("name"), name_},
                                      {QStringLiteral("repositories"), repositories},
                                      {QStringLiteral("seconds"), seconds_},
                                      {QStringLiteral("backup_lock"), paths.backupLogs(parent)}})
            .within(std::chrono::seconds(seconds_ + 120))
            .shownAs(WorkflowText::tr("pg_create_restore_point() and pg_switch_wal(); pgbackrest repo-ls until the WAL "
                                      "is there; pgbackrest annotate"));
    Plan plan;
    appendStep(plan, status.leader, QStringLiteral("restore-point"), WorkflowText::tr("Create the restore point"))
        .changes.push_back({WorkflowText::tr("Wait until its WAL is archived"), {}, {create}, {}, {}});
    return plan;
}

OperationForecast RestorePointWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen = Workflow::forecast(snapshot, plan);
    seen.title = WorkflowText::tr("Create restore point \"%1\"").arg(name_);
    seen.effects = {WorkflowText::tr("The point marks this moment in the WAL. Clients are not interrupted."),
                    WorkflowText::tr("Howdah waits up to %1 until every repository has it.").arg(spanText(seconds_))};
    return seen;
}

Outcome RestorePointWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                     const std::stop_token &)
{
    if (std::optional<Error> failure = failureOf(report))
        return {failure};
    const QString output =
        QString::fromUtf8(report.outputs.value(prepared.plan.steps.front().id).value_or(CommandOutput()).out);
    point_ = QJsonDocument::fromJson(output.section(pointMarker, -1).section(u'\n', 0, 0).toUtf8()).object();
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(point_[u"time"].toInteger(), Qt::UTC);
    point_.insert(u"time", time.toString(Qt::ISODateWithMs));
    Outcome outcome{std::nullopt, WorkflowText::tr("restore point \"%1\" is archived").arg(name_)};
    QStringList lacking;
    QJsonArray results;
    for (const Repository &repository : repositoriesOf(prepared.project)) {
        QJsonObject result = point_[u"repositories"][repository.number - 1].toObject();
        const QString obstacle = obstacleToPoint(prepared, result);
        const bool isRestorable = result[u"archived"].toBool() && obstacle.isEmpty();
        results << QJsonObject{{QStringLiteral("repository"), repository.number},
                               {QStringLiteral("restorable"), isRestorable},
                               {QStringLiteral("error"), obstacle}};
        if (!isRestorable)
            lacking << WorkflowText::tr("repository %1 (%2): %3")
                           .arg(QString::number(repository.number), locationText(repository), obstacle);
        else if (!result[u"recorded"].toBool())
            outcome.details << WorkflowText::tr("Repository %1 has the point, but does not list it yet. If a backup is "
                                                "running, it does when that has ended.")
                                   .arg(repository.number);
    }
    point_.insert(u"repositories", results);
    if (!lacking.isEmpty())
        outcome.error = {ErrorKind::RemoteExit,
                         WorkflowText::tr("restore point \"%1\" cannot be restored from %2")
                             .arg(name_, lacking.join(QStringLiteral("; "))),
                         advise(WorkflowText::tr("Find the cause with %1, and create the point again."),
                                {taskCommand(TaskId::Status)}),
                         {}};
    return outcome;
}

} // namespace howdah
