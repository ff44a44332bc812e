#include "core/workflow/restore/point_in_time/restore_steps.h"

#include "core/cluster/operation/operation_parts.h"

namespace howdah {

namespace {

class RestoreStepList {
public:
    RestoreStepList(const RestoreOrder &order, const RestoreMembers &members)
        : order_(order), members_(members), others_(members.replicas)
    {
        if (members.leader != order.on)
            others_ << members.leader; // last, so that its data is the newest that is renamed
    }

    std::vector<RecoveryStep> steps()
    {
        restore();
        if (!order_.onlyCopy) {
            stopCluster();
            swap();
            bringBackOthers();
        }
        return steps_;
    }

private:
    void add(RecoveryAct act, const QString &host, const QString &title, const QString &reason)
    {
        steps_.push_back({act,
                          host,
                          title,
                          reason,
                          members_.data.value(host),
                          {},
                          act == RecoveryAct::RewindMember ? order_.on : QString()});
    }

    void restore()
    {
        const QString &on = order_.on;
        if (!order_.earlier.isSet() || !order_.onlyCopy) // a copy must be possible while archiving is broken
            add(RecoveryAct::ArchiveWal, members_.leader,
                Words::tr("Archive the current WAL on %1").arg(members_.leader),
                Words::tr("recovery can detect the recovery target only if later WAL has been archived"));
        if (order_.inPlace)
            add(RecoveryAct::ReleaseData, on, Words::tr("Take replica %1 out of the cluster").arg(on),
                Words::tr("its data directory is overwritten by the restore"));
        add(RecoveryAct::RestoreCopy, on,
            Words::tr("Restore to %2 on %1 and verify the result").arg(on, describe(order_.target)),
            order_.inPlace ? Words::tr("%1 is not changed; the cluster stays available").arg(members_.leader)
                           : Words::tr("the restore uses a separate directory; the cluster stays available"));
    }

    void stopCluster()
    {
        const QString &leader = members_.leader;
        if (members_.hasStandbySite)
            add(RecoveryAct::StopStandbySite, leader, Words::tr("Stop the standby site"),
                Words::tr("it would discard its data after the recovery target"));
        QStringList replicas = members_.replicas;
        if (order_.on != leader && !order_.inPlace)
            replicas << order_.on;
        for (const QString &name : std::as_const(replicas))
            add(RecoveryAct::StopPatroni, name, Words::tr("Stop Patroni on %1").arg(name),
                Words::tr("prevents it from being promoted"));
        add(RecoveryAct::ArchiveWal, leader, Words::tr("Archive the remaining WAL on %1").arg(leader),
            Words::tr("allows you to recover to the state before this restore"));
        add(RecoveryAct::StopPatroni, leader, Words::tr("Stop Patroni on %1").arg(leader),
            Words::tr("the leader is stopped last; downtime starts here"));
    }

    void swap()
    {
        const QString &on = order_.on;
        if (members_.hasDeclaredSlots)
            add(RecoveryAct::WithholdSlots, on, Words::tr("Withhold the logical replication slots"),
                Words::tr("their consumers would skip new rows without an error"));
        for (const QString &name : std::as_const(others_))
            add(RecoveryAct::PutDataAside, name, Words::tr("Rename the data directory on %1").arg(name),
                order_.inPlace
                    ? Words::tr("it is kept until the restored data is in service")
                    : Words::tr("the directory contains changes made after the recovery target, and is kept"));
        add(RecoveryAct::ForgetPosition, {}, Words::tr("Clear the last leader position from etcd"),
            Words::tr("Patroni does not promote a member that is behind that position"));
        add(RecoveryAct::TakeCopy, on, Words::tr("Swap in the restored data directory on %1").arg(on),
            order_.inPlace ? Words::tr("it has been verified") : Words::tr("the current data directory is renamed"));
        add(RecoveryAct::EndRecovery, on, Words::tr("Archive the new timeline on %1").arg(on),
            Words::tr("the repository is not changed before this step"));
        add(RecoveryAct::StartPatroni, on, Words::tr("Start Patroni on %1").arg(on),
            Words::tr("this is the only member with data"));
        add(RecoveryAct::AwaitLeader, on, Words::tr("Wait for %1 to become the leader").arg(on),
            Words::tr("downtime ends here"));
    }

    void rewind(const QStringList &names)
    {
        for (const QString &name : names)
            add(RecoveryAct::RewindMember, name, Words::tr("Rewind %1 and start it").arg(name),
                order_.inPlace ? Words::tr("pg_rewind overwrites its previous data")
                               : Words::tr("pg_rewind runs on a copy of its previous data"));
    }

    void startAndAwait(const QStringList &names)
    {
        for (const QString &name : names)
            add(RecoveryAct::StartPatroni, name, Words::tr("Start Patroni on %1").arg(name),
                Words::tr("a member that could not be rewound is reinitialized"));
        for (const QString &name : names)
            add(RecoveryAct::AwaitMember, name, Words::tr("Wait for %1 to rejoin as a replica").arg(name),
                Words::tr("restores the cluster’s redundancy"));
    }

    /// In place, the former leader's data is the last of the previous state. It is overwritten only when the new state has a backup.
    void bringBackOthers()
    {
        const QStringList &first = order_.inPlace ? members_.replicas : others_;
        if (!others_.isEmpty())
            add(RecoveryAct::Checkpoint, order_.on, Words::tr("Run a checkpoint on %1").arg(order_.on),
                Words::tr("pg_rewind reads the new timeline from the control file"));
        rewind(first);
        add(RecoveryAct::BackUp, order_.on, Words::tr("Back up the new timeline"),
            Words::tr("older backups could recover a reinitialized member to the abandoned timeline"));
        startAndAwait(first);
        if (order_.inPlace) {
            rewind({members_.leader});
            startAndAwait({members_.leader});
        }
    }

    const RestoreOrder &order_;
    const RestoreMembers &members_;
    QStringList others_;
    std::vector<RecoveryStep> steps_;
};

} // namespace

std::vector<RecoveryStep> restoreSteps(const RestoreOrder &order, const RestoreMembers &members)
{
    return RestoreStepList(order, members).steps();
}

} // namespace howdah
