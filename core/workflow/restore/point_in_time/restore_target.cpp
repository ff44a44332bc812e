#include "core/workflow/restore/point_in_time/restore_target.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/restorable.h"
#include "core/cluster/status/restore_points.h"
#include "core/facts/postgres/lsn.h"
#include "core/project/repositories.h"
#include "core/project/target/earlier_repository.h"
#include "core/workflow/restore/point_in_time/left_branch.h"

namespace howdah {

namespace {

QDateTime endOfBackup(const BackupStatus &backup)
{
    return QDateTime::fromSecsSinceEpoch(backup.stopped, Qt::UTC);
}

/// Invalid if the target is a position, or a restore point that Howdah has not created.
QDateTime timeOfTarget(const ClusterStatus &status, const RestoreOrder &order, const BackupStatus &backup)
{
    if (order.target.kind != TargetKind::Name)
        return order.target.kind == TargetKind::Backup ? endOfBackup(backup) : targetTime(order.target);
    const std::vector<RestorePoint> points = restorePointsOf(status.withOnlyRepository(order.repository));
    const auto point = std::ranges::find(points, order.target.value, &RestorePoint::name);
    return point == points.end() ? QDateTime() : point->time;
}

/// The restore program makes the final choice, from the archive itself.
class TargetAssessor {
public:
    TargetAssessor(const ClusterStatus &status, const ClusterFacts &facts, const RestoreOrder &order)
        : status_(status.withOnlyRepository(order.repository)),
          order_(order),
          since_(restorable(status_, facts).since),
          branches_(leftBranches(facts.value(status.leader).patroniHistory.value_or(QJsonArray())))
    {}

    [[nodiscard]] std::optional<BackupStatus> startingBackup() const
    {
        std::optional<BackupStatus> newest;
        for (const BackupStatus &backup : status_.backups) {
            if (!backup.failed && leadsToTarget(backup))
                newest = backup;
        }
        return newest;
    }

    /// For a time or a label that no current backup leads to. database_of_target() in howdah.restore.archive chooses the same way.
    [[nodiscard]] std::optional<BackupStatus> earlierBackup() const
    {
        std::optional<BackupStatus> newest;
        const bool isNamed = order_.target.kind == TargetKind::Time || order_.target.kind == TargetKind::Backup;
        for (const BackupStatus &backup : status_.earlierBackups) {
            if (isNamed && !backup.failed && leadsToTarget(backup))
                newest = backup;
        }
        return newest;
    }

    [[nodiscard]] std::optional<Error> refusedRepository(const Project &project) const
    {
        if (repositoryOf(project, order_.repository).type == RepositoryType::None)
            return refusal("no-repository",
                           Words::tr("%1 has no repository %2").arg(project.cluster).arg(order_.repository),
                           Words::tr("restore from repository 1"));
        const Repository repository = repositoryOf(project, order_.repository);
        if (std::optional<Error> refused = refusalOfEarlier(repository, order_.earlier))
            return refused;
        if (order_.earlier.isSet() && !order_.onlyCopy && !hasNewPath(repository, order_.earlier))
            return refusal(
                "unsupported-request",
                Words::tr("the restored cluster would archive to the path that it is restored from"),
                Words::tr("set %1 to a new path and deploy; then restore from the former path (--repo-path %2)")
                    .arg(repository.key("path"), repository.path));
        if (status_.repositoryFault.startsWith(u"missing stanza") && order_.earlier.isSet())
            return missingBackup();
        if (status_.repositoryFault.startsWith(u"missing stanza"))
            return refusal("no-backup", Words::tr("no backup was found in the repository"),
                           Words::tr("if a versioned bucket was emptied, read it as of an earlier time (--repo-time)"));
        if (!status_.repositoryFault.isEmpty() && !order_.earlier.time.isEmpty())
            return refusal(
                "repository-unreachable",
                Words::tr("could not read repository %1: %2").arg(order_.repository).arg(status_.repositoryFault),
                Words::tr("reading earlier versions requires pgBackRest 2.54 or later, and the permissions "
                          "s3:ListBucketVersions and s3:GetObjectVersion"));
        if (!status_.repositoryFault.isEmpty())
            return refusal(
                "repository-unreachable",
                Words::tr("could not read repository %1: %2").arg(order_.repository).arg(status_.repositoryFault),
                repositoriesOf(project).size() > 1
                    ? Advice(Words::tr("restore from the other repository (--repo %1)").arg(3 - order_.repository))
                    : advise(Words::tr("test access to the repository with %1"), {taskCommand(TaskId::Check)}));
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Error> refusedTime(const QDateTime &now) const
    {
        const QDateTime time = targetTime(order_.target);
        if (!time.isValid())
            return std::nullopt;
        if (time > now)
            return refusal("restore-target", Words::tr("recovery target %1 is in the future").arg(momentText(time)),
                           Words::tr("the current time is %1").arg(momentText(now)));
        if (const std::optional<LeftBranch> left = branchAt(branches_, time); left && order_.timeline == 0)
            return refusal(
                "restore-target",
                Words::tr("at %1, the cluster was restored to its state as of %2; changes made between those "
                          "times are on timeline %3")
                    .arg(momentText(left->until), momentText(left->from))
                    .arg(left->timeline),
                advise(Words::tr("specify that timeline to recover along it (%1)"),
                       {taskCommand(TaskId::Restore, QStringLiteral("--timeline %1").arg(left->timeline))}));
        return std::nullopt;
    }

    /// Why there is no starting backup.
    [[nodiscard]] Error missingBackup() const
    {
        if (!since_.isValid() && order_.earlier.isSet())
            return refusal("no-backup", Words::tr("the repository had no backup under that path at that time"),
                           Words::tr("check the former path, and choose a time before the objects were deleted; the "
                                     "bucket must have had versioning"));
        if (!since_.isValid())
            return refusal("no-backup", Words::tr("no backup was found in the repository"),
                           advise(Words::tr("test access to the repository with %1, or take a backup with %2"),
                                  {taskCommand(TaskId::Check), taskCommand(TaskId::Backup)}));
        if (order_.target.kind != TargetKind::Backup)
            return refusal(
                "no-backup", Words::tr("no backup is available for recovery target %1").arg(describe(order_.target)),
                Words::tr("the oldest backup finished at %1; choose a later recovery target").arg(momentText(since_)));
        QStringList labels;
        for (const BackupStatus &backup : status_.backups) {
            if (!backup.failed)
                labels.prepend(backup.label);
        }
        return refusal(
            "no-backup",
            Words::tr("repository %1 has no intact backup %2").arg(order_.repository).arg(order_.target.value),
            Words::tr("the newest backups are %1").arg(labels.mid(0, 3).join(QStringLiteral(", "))));
    }

private:
    [[nodiscard]] bool leadsToTarget(const BackupStatus &backup) const
    {
        const RecoveryTarget &target = order_.target;
        if (target.kind == TargetKind::Backup)
            return backup.label == target.value;
        const bool isOnOtherTimeline = order_.timeline == 0 ? branchAt(branches_, endOfBackup(backup)).has_value()
                                                            : backup.walTo.left(8).toInt(nullptr, 16) > order_.timeline;
        if (isOnOtherTimeline)
            return false;
        if (target.kind == TargetKind::Lsn)
            return lsnFrom(backup.endLsn).value_or(0) <= lsnFrom(target.value).value_or(0);
        return target.kind != TargetKind::Time || endOfBackup(backup) <= targetTime(target);
    }

    const ClusterStatus status_;
    const RestoreOrder &order_;
    const QDateTime since_;
    const std::vector<LeftBranch> branches_;
};

/// For a target that no intact backup leads to.
void chooseBackupWithBadPages(ClusterStatus status, const ClusterFacts &facts, const RestoreOrder &order,
                              TargetAssessment &result)
{
    for (std::vector<BackupStatus> *backups : {&status.backups, &status.earlierBackups}) {
        for (BackupStatus &backup : *backups)
            backup.failed = false;
    }
    const TargetAssessor assessor(status, facts, order);
    const std::optional<BackupStatus> current = assessor.startingBackup();
    result.backup = current ? current : assessor.earlierBackup();
    if (!result.backup)
        return;
    result.isEarlier = !current;
    result.effects
        << Words::tr(
               "Backup %1 has pages with checksum errors. They are restored as they are, and the result names them.")
               .arg(result.backup->label);
    if (!order.allowBadPages && !result.refused)
        result.refused =
            refusal("backup-damaged",
                    Words::tr("every backup that leads to this target has pages with checksum errors, including %1")
                        .arg(result.backup->label),
                    Words::tr("to restore it with those pages, allow corrupt pages (--allow-bad-pages)"));
}

QString whatTargetIncludes(const RecoveryTarget &target)
{
    switch (target.kind) {
    case TargetKind::Time: return Words::tr("Transactions that committed at the target time are included.");
    case TargetKind::Lsn:
        return target.exclusive ? Words::tr("The WAL record at the target LSN is not included.")
                                : Words::tr("The WAL record at the target LSN is included.");
    case TargetKind::Xid:
        return target.exclusive ? Words::tr("The transaction is not included. Those that committed before it are.")
                                : Words::tr("The transaction is included, as are those that committed before it.");
    case TargetKind::Name: return Words::tr("If several restore points have this name, the newest is used.");
    case TargetKind::Backup: return Words::tr("Only the WAL that makes this backup consistent is replayed.");
    case TargetKind::BeforeDrop:
        return Words::tr("The WAL archive is searched for the last transaction that dropped or truncated the table, "
                         "and the result shows its time. "
                         "The search replays WAL too, so this takes about twice as long as with a known target.");
    case TargetKind::Latest: break;
    }
    return Words::tr("All archived WAL is replayed. Changes made while the restore runs may not be included.");
}

} // namespace

TargetAssessment assessTarget(const Project &project, const ClusterStatus &status, const ClusterFacts &facts,
                              const RestoreOrder &order, const QDateTime &now)
{
    const TargetAssessor assessor(status, facts, order);
    const TargetKind kind = order.target.kind;
    const QString target = describe(order.target);
    TargetAssessment result;
    result.title = order.onlyCopy
                       ? Words::tr("Restore a copy of %1 as of %2").arg(project.cluster, target)
                       : Words::tr("Point-in-time recovery of cluster %1 to %2").arg(project.cluster, target);
    result.lost = Words::tr("all changes made to %1 after %2").arg(project.cluster, target);
    result.effects << whatTargetIncludes(order.target);
    if (order.earlier.isSet())
        result.effects << describe(repositoryOf(project, order.repository), order.earlier);
    if (kind == TargetKind::Xid || kind == TargetKind::Name)
        result.effects << Words::tr(
            "The WAL archive is searched for the target; an older backup is used if necessary.");
    result.backup = assessor.startingBackup();
    result.refused = assessor.refusedRepository(project);
    if (!result.refused)
        result.refused = assessor.refusedTime(now);
    if (!result.backup) {
        result.backup = assessor.earlierBackup();
        result.isEarlier = result.backup.has_value();
    }
    if (!result.backup)
        chooseBackupWithBadPages(status, facts, order, result);
    if (!result.backup) {
        result.refused = result.refused.value_or(assessor.missingBackup());
        return result;
    }
    const BackupStatus &backup = *result.backup;
    if (result.isEarlier && !order.onlyCopy && !result.refused)
        result.refused = refusal("version-mismatch",
                                 Words::tr("the cluster has changed its major version since %1, so backup %2 of "
                                           "PostgreSQL %3 cannot replace its data")
                                     .arg(target, backup.label, QString::number(backup.version)),
                                 Words::tr("recover single tables or databases (--database), restore a copy "
                                           "(--only-copy), or clone the cluster with postgres.version %1")
                                     .arg(backup.version));
    if (const QDateTime time = timeOfTarget(status, order, backup); time.isValid())
        result.lostSpan = Words::tr("covers the last %1").arg(spanText(time.secsTo(now)));
    if (const QString last = status.repository(order.repository).archivedTo; !last.isEmpty() && !result.isEarlier)
        result.found
            << Words::tr("repository %1: the WAL archive ends with segment %2").arg(order.repository).arg(last);
    result.found << Words::tr("backup %1 (%2), finished at %3, database size %4")
                        .arg(backup.label, backup.type, momentText(endOfBackup(backup)),
                             bytesText(backup.databaseSize));
    return result;
}

} // namespace howdah
