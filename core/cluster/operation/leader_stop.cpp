#include "core/cluster/operation/leader_stop.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"

namespace howdah {

bool isArchivingLate(const HostFacts &leader)
{
    return leader.live && leader.live->waitingSince > 0 && leader.clock / 1000 - leader.live->waitingSince > 30;
}

QStringList leaderStopDelays(const Project &project, const ClusterFacts &facts)
{
    const ClusterStatus status = clusterStatus(project, facts);
    const HostFacts leader = facts.value(status.leader);
    const LivePostgres live = leader.live.value_or(LivePostgres());
    const MemberReport report = memberReport(project.cluster, leader);
    const bool isBounded = report.state == MemberReport::State::Current || report.state == MemberReport::State::Blind;
    QStringList consumers = report.consumers;
    for (const SlotFact &slot : live.risks.replicationSlots) {
        if (slot.active && !slot.physical && !consumers.contains(slot.name))
            consumers << slot.name;
    }
    QStringList delays;
    if (!consumers.isEmpty())
        delays << (isBounded ? Words::tr("The consumers of these logical slots get 5 s to confirm the last change, and "
                                         "are then disconnected: %1. The slots are kept.")
                             : Words::tr("The consumers of these logical slots can hold up the shutdown indefinitely, "
                                         "because the leader has no member check: %1. Stop them first."))
                      .arg(consumers.join(QStringLiteral(", ")));
    if (!live.failedWal.isEmpty() || isArchivingLate(leader))
        delays << (isBounded && project.backup.type != RepositoryType::None
                       ? Words::tr("WAL archiving is behind. The shutdown waits for it for at most 30 s, and "
                                   "unarchived WAL is kept.")
                       : Words::tr("WAL archiving is behind, and the shutdown waits for it without a time limit."));
    constexpr qint64 notableLag = 64 << 20;
    for (const MemberStatus &member : status.members) {
        if (member.isStalled)
            delays << Words::tr("%1 is stalled, which can hold up the shutdown.").arg(member.name);
        else if (const qint64 behind = member.receiveBehind.value_or(0); behind > notableLag)
            delays << Words::tr("The shutdown waits until %1 has received another %2 of WAL.")
                          .arg(member.name, bytesText(behind));
    }
    return delays;
}

std::optional<Error> refusalOfBacklog(const QString &cluster, const QList<HostFacts> &hosts)
{
    for (const HostFacts &host : hosts) {
        QStringList backlogs;
        for (const auto &[directory, control] : host.control.asKeyValueRange()) {
            if (!control.walBacklogs)
                return refusal("archiving-failed",
                               Words::tr("could not check whether %1 has unarchived WAL: a disk of %2 cannot be read")
                                   .arg(host.host, directory),
                               Words::tr("Mount or repair the disk. If it is lost, power off the host and remove it "
                                         "with --unreachable."));
            backlogs << *control.walBacklogs;
        }
        // Without a data directory, only the member check knows where the backlog is.
        if (const MemberReport report = memberReport(cluster, host); host.control.isEmpty() && report.backlogFiles > 0)
            backlogs << report.backlogDirectory;
        if (!backlogs.isEmpty())
            return refusal("archiving-failed",
                           Words::tr("%1 still has unarchived WAL in %2").arg(host.host, backlogs.first()),
                           advise(Words::tr("Wait until it is archived; %1 shows the progress. To accept a gap in the "
                                            "archive, move that directory away."),
                                  {taskCommand(TaskId::Status)}));
    }
    return std::nullopt;
}

QString disconnectedConsumersText(const QString &member, const MemberReport &report)
{
    return Words::tr("The consumers of these logical slots held up the shutdown of %1, and were disconnected: %2.")
        .arg(member, report.disconnected.join(QStringLiteral(", ")));
}

} // namespace howdah
