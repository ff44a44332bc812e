#include "core/workflow/backup/backup_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/plan/context.h"
#include "core/workflow/backup/backup_commands.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

QString repositoryName(const RepositorySettings &backup)
{
    return backup.type == RepositoryType::S3
               ? WorkflowText::tr("bucket %1 at %2:%3").arg(backup.s3.bucket, backup.s3.endpoint).arg(backup.s3.port)
               : locationText(backup);
}

QString newestBackup(const Project &project, const ClusterFacts &facts, int repository)
{
    const ClusterStatus status = clusterStatus(project, facts).withOnlyRepository(repository);
    return status.backups.empty() ? QString() : status.backups.back().label;
}

} // namespace

/// A backup can take hours, and must not prevent a failover meanwhile. pgBackRest has its own lock.
WorkflowInfo BackupWorkflow::info(const Project &) const
{
    return {QStringLiteral("backup"), {}, WorkflowInfo::Locks::None};
}

Result<Survey> BackupWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAnyHost(session.project(), session.survey({.live = true}, stop));
}

Plan BackupWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    if (const std::optional<Error> foreign = refusalOfForeign(project))
        return {{}, {*foreign}};
    if (project.backup.type == RepositoryType::None)
        return {{}, {{ErrorKind::Usage, WorkflowText::tr("%1 has no backup repository").arg(project.cluster), {}, {}}}};
    if (repositoryOf(project, repository_).type == RepositoryType::None)
        return {{},
                {{ErrorKind::Usage,
                  WorkflowText::tr("%1 has no second repository").arg(project.cluster),
                  WorkflowText::tr("Add backup.second to the project and deploy."),
                  {}}}};
    const ClusterStatus status = clusterStatus(project, snapshot.facts);
    if (!snapshot.facts.contains(status.leader)) {
        Error error =
            uncheckedLeader(status).value_or(Error{{}, WorkflowText::tr("there is no leader to back up"), {}, {}});
        error.kind = ErrorKind::Connect;
        return {{}, {error}};
    }
    const QString repository = repositoryName(repositoryOf(project, repository_));
    Change backup{
        WorkflowText::tr("Back up to %1").arg(repository), {}, {startBackup(project, type_, repository_)}, {}, {}};
    backup.progress = backupProgress;

    Plan plan;
    appendStep(plan, status.leader, QStringLiteral("repository"),
               WorkflowText::tr("Check access to %1").arg(repository))
        .changes.push_back({WorkflowText::tr("List the backups"), {}, {listRepository(project, repository_)}, {}, {}});
    Step &step = appendStep(plan, status.leader, QStringLiteral("backup"), WorkflowText::tr("%1 backup").arg(type_));
    step.changes.push_back(backup);
    step.diagnose = backupLog(project, type_, repository_);
    return plan;
}

Outcome BackupWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                               const std::stop_token &stop)
{
    if (std::optional<Error> failure = failureOf(report)) {
        // After a lost connection the backup continues, and may succeed.
        if (failure->kind == ErrorKind::RemoteExit)
            failure->what = WorkflowText::tr("the %1 backup of %2 to %3 failed: %4")
                                .arg(type_, prepared.project.cluster,
                                     repositoryName(repositoryOf(prepared.project, repository_)), failure->what);
        return {failure};
    }
    const Result<Survey> found = survey(session, stop);
    if (!found)
        return {found.error()};
    const QString label = newestBackup(prepared.project, found->facts, repository_);
    if (label.isEmpty() || label == newestBackup(prepared.project, prepared.facts, repository_))
        return {Error{ErrorKind::NotConverged,
                      WorkflowText::tr("pgBackRest reported success, but the repository lists no new backup"),
                      advise(WorkflowText::tr("Check access to the repository with %1."), {taskCommand(TaskId::Check)}),
                      {}}};
    return {std::nullopt, WorkflowText::tr("backed up: %1").arg(label)};
}

} // namespace howdah
