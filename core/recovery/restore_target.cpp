#include "core/recovery/restore_target.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/operation/copy_estimate.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/restorable.h"
#include "core/recovery/left_branch.h"

namespace howdah {

namespace {

struct TargetAssessor {
    [[nodiscard]] const BackupStatus *startingBackup() const;
    [[nodiscard]] std::optional<Error> refusedMoment() const;

    const ClusterStatus &status_;
    const ClusterFacts &facts_;
    const RestoreOrder &order_;
    const QDateTime &now_;
    std::vector<LeftBranch> branches_;
};

const BackupStatus *TargetAssessor::startingBackup() const
{
    const BackupStatus *newest = nullptr;
    for (const BackupStatus &backup : status_.backups) {
        const QDateTime end = QDateTime::fromSecsSinceEpoch(backup.stopped, Qt::UTC);
        const bool isLeft = order_.timeline == 0 && branchAt(branches_, end);
        if (!backup.failed && !isLeft && end <= targetTime(order_.target))
            newest = &backup;
    }
    return newest;
}

std::optional<Error> TargetAssessor::refusedMoment() const
{
    if (targetTime(order_.target) > now_)
        return refusal(Words::tr("recovery target %1 is in the future").arg(momentText(targetTime(order_.target))),
                       Words::tr("the current time is %1").arg(momentText(now_)));
    if (const std::optional<LeftBranch> left = branchAt(branches_, targetTime(order_.target));
        left && order_.timeline == 0)
        return refusal(Words::tr("at %1, the cluster was restored to its state as of %2; changes made between those "
                                 "times are on timeline %3")
                           .arg(momentText(left->until), momentText(left->from))
                           .arg(left->timeline),
                       Words::tr("specify that timeline to recover along it (howdahctl restore --timeline %1)")
                           .arg(left->timeline));
    const QDateTime since = restorable(status_, facts_).since;
    if (!since.isValid())
        return refusal(
            Words::tr("no backup was found in the repository"),
            Words::tr("test access to the repository with howdahctl check, or take a backup with howdahctl backup"));
    if (startingBackup() == nullptr)
        return refusal(
            Words::tr("no backup is available for recovery target %1").arg(momentText(targetTime(order_.target))),
            Words::tr("the oldest backup finished at %1; choose a later recovery target").arg(momentText(since)));
    return std::nullopt;
}

} // namespace

TargetAssessment assessTarget(const Project &project, const ClusterStatus &status, const ClusterFacts &facts,
                              const RestoreOrder &order, const QDateTime &now)
{
    const TargetAssessor assessor{status, facts, order, now,
                                  leftBranches(facts.value(status.leader).patroniHistory.value_or(QJsonArray()))};
    const QString target = describe(order.target);
    TargetAssessment result;
    result.refused = assessor.refusedMoment();
    result.title = order.onlyCopy
                       ? Words::tr("Restore a copy of %1 as of %2").arg(project.cluster, target)
                       : Words::tr("Point-in-time recovery of cluster %1 to %2").arg(project.cluster, target);
    result.lost = Words::tr("all changes made to %1 after %2").arg(project.cluster, target);
    result.lostSpan = Words::tr("covers the last %1").arg(spanText(targetTime(order.target).secsTo(now)));
    if (const BackupStatus *backup = assessor.startingBackup()) {
        result.backup = *backup;
        result.found << Words::tr("backup %1 (%2), finished at %3, database size %4")
                            .arg(backup->label, backup->type,
                                 momentText(QDateTime::fromSecsSinceEpoch(backup->stopped, Qt::UTC)),
                                 bytesText(backup->databaseSize));
    }
    return result;
}

} // namespace howdah
