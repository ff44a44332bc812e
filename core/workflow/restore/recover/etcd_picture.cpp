#include "core/workflow/restore/recover/etcd_picture.h"

#include "core/cluster/operation/operation_parts.h"

#include <algorithm>
#include <tuple>

namespace howdah {

namespace {

QString joined(const QStringList &names)
{
    return names.join(QStringLiteral(", "));
}

/// Healthy voters list the same members. Two lists are two clusters: old voters have come back and agree among themselves.
std::optional<Error> splitIn(const RecoveryLook &look)
{
    const VoterFound *first = nullptr;
    for (const VoterFound &voter : look.voters) {
        if (voter.members.isEmpty())
            continue;
        if (first == nullptr)
            first = &voter;
        else if (voter.members != first->members)
            return refusal(
                "etcd-membership",
                Words::tr("etcd has split into two clusters: %1 is in a cluster with members %2, and %3 is in one with "
                          "members %4")
                    .arg(first->host, joined(first->members), voter.host, joined(voter.members)),
                Words::tr(
                    "stop the etcd members that should not have been restarted (systemctl stop etcd), then try again"));
    }
    return std::nullopt;
}

const VoterFound *farthest(const RecoveryLook &look)
{
    const VoterFound *best = nullptr;
    for (const VoterFound &voter : look.voters) {
        if (!voter.hasData)
            continue;
        if (best == nullptr
            || std::tie(voter.term, voter.index, voter.revision) > std::tie(best->term, best->index, best->revision))
            best = &voter;
    }
    return best;
}

RecoveryStep starting(const VoterFound &voter, const QString &reason)
{
    return {RecoveryAct::StartEtcd, voter.host, Words::tr("Start etcd on %1").arg(voter.host), reason};
}

RecoveryStep rejoining(const VoterFound &voter, const QString &reason)
{
    return {RecoveryAct::RejoinEtcd, voter.host, Words::tr("Re-add %1 to the etcd cluster").arg(voter.host), reason};
}

RecoveryStep awaiting(const QString &reason)
{
    return {RecoveryAct::AwaitQuorum, {}, Words::tr("Wait for etcd quorum"), reason};
}

/// Room comes back in three steps: old versions of keys go, each voter gives their place back, and the alarm is taken back. A voter does not
/// answer while it does its part, so they take turns, and who leads them comes last.
void pictureFull(const RecoveryLook &look, EtcdPicture &picture)
{
    std::vector<const VoterFound *> voters;
    for (const VoterFound &voter : look.voters) {
        if (voter.healthy)
            voters.push_back(&voter);
    }
    std::stable_partition(voters.begin(), voters.end(), [](const VoterFound *voter) { return !voter->leads; });
    const QString &last = voters.back()->host;
    picture.first.push_back(
        {RecoveryAct::CompactEtcd, last, Words::tr("Compact etcd"),
         Words::tr("etcd is out of space and rejects writes; compaction removes only old revisions of keys")});
    for (const VoterFound *voter : voters)
        picture.first.push_back({RecoveryAct::DefragmentEtcd, voter->host,
                                 Words::tr("Defragment etcd on %1").arg(voter->host),
                                 Words::tr("reclaims the freed space; the other etcd members stay available")});
    picture.first.push_back({RecoveryAct::DisarmEtcd, last, Words::tr("Disarm the etcd alarm"),
                             Words::tr("etcd then accepts writes again, and Patroni can elect a leader")});
}

/// It has a quorum: what of it is missing joins.
void pictureServing(const RecoveryLook &look, EtcdPicture &picture)
{
    if (look.fullEtcd && look.hasQuorum())
        pictureFull(look, picture);
    QStringList members;
    for (const VoterFound &voter : look.voters) {
        if (!voter.members.isEmpty())
            members = voter.members;
    }
    // An etcd that somebody else set up has its data elsewhere, and may call its members otherwise: nothing tells that one is lost.
    const bool isForeign = std::any_of(look.voters.begin(), look.voters.end(),
                                       [](const VoterFound &voter) { return voter.healthy && !voter.hasData; });
    for (const VoterFound &voter : look.voters) {
        if (!voter.answered() || voter.healthy)
            continue;
        if (isForeign) {
            if (!voter.runs)
                picture.later.push_back(starting(voter, Words::tr("it is not running")));
            continue;
        }
        // One that is listed without a name has been added and has not started yet.
        if (!members.isEmpty() && !members.contains(voter.host))
            picture.later.push_back(rejoining(voter, Words::tr("this host is not a member of the running etcd cluster; "
                                                               "any etcd data it has belongs to an earlier cluster")));
        else if (!voter.hasData)
            picture.later.push_back(rejoining(voter, Words::tr("its data is missing")));
        else if (!voter.runs)
            picture.later.push_back(starting(voter, Words::tr("this etcd member has its data but is not running")));
    }
    if (std::any_of(picture.later.begin(), picture.later.end(),
                    [](const RecoveryStep &step) { return step.act == RecoveryAct::RejoinEtcd; }))
        picture.meaning << Words::tr("A re-added etcd member copies all keys from the running members. Its existing "
                                     "data directory is renamed, not deleted.");
}

void pictureStarting(const RecoveryLook &look, EtcdPicture &picture)
{
    for (const VoterFound &voter : look.voters) {
        if (voter.answered() && voter.hasData && !voter.runs)
            picture.first.push_back(starting(
                voter, Words::tr("%1 of %2 etcd members have their data, and quorum requires %3; no keys are lost")
                           .arg(picture.surviving.size())
                           .arg(look.voters.size())
                           .arg(look.neededVoters())));
        else if (voter.answered() && !voter.hasData)
            picture.later.push_back(rejoining(voter, Words::tr("its data is missing")));
    }
    if (!picture.first.empty())
        picture.first.push_back(awaiting(Words::tr("Patroni does not start PostgreSQL without etcd")));
}

void pictureEmpty(const RecoveryLook &look, EtcdPicture &picture)
{
    if (!picture.unreached.isEmpty()) {
        picture.verdict = EtcdVerdict::Undecidable;
        picture.refused =
            refusal("etcd-data-lost",
                    Words::tr("no reachable etcd member has data; the data may still exist on %1 (unreachable)")
                        .arg(joined(picture.unreached)),
                    Words::tr("bring %1 back online first; initializing etcd now would create a second etcd cluster")
                        .arg(joined(picture.unreached)));
        return;
    }
    for (const VoterFound &voter : look.voters) {
        if (!voter.runs)
            picture.first.push_back(
                starting(voter, Words::tr("no etcd member has data, so a new, empty etcd cluster is created")));
    }
    picture.first.push_back(awaiting(Words::tr("Patroni does not start PostgreSQL without etcd")));
    picture.meaning << Words::tr("All etcd keys are lost. Patroni recreates them from the first member that starts: "
                                 "the system identifier from its data directory, and the settings from its saved copy "
                                 "of the configuration. Any scheduled switchover and the leader history are lost.");
}

void pictureLost(const RecoveryLook &look, EtcdPicture &picture)
{
    const VoterFound &survivor = *farthest(look);
    picture.survivor = survivor.host;
    for (const VoterFound &voter : look.voters) {
        if (voter.answered() && voter.host != survivor.host)
            picture.first.push_back(
                {RecoveryAct::StopEtcd, voter.host, Words::tr("Stop etcd on %1").arg(voter.host),
                 Words::tr("no other etcd member may be running while %1 forms a new cluster").arg(survivor.host)});
    }
    picture.first.push_back({RecoveryAct::StopEtcd, survivor.host, Words::tr("Stop etcd on %1").arg(survivor.host),
                             Words::tr("etcd must be stopped to copy its data")});
    picture.first.push_back({RecoveryAct::KeepEtcdData, survivor.host,
                             Words::tr("Back up the etcd data directory on %1").arg(survivor.host),
                             Words::tr("allows a rollback")});
    picture.first.push_back({RecoveryAct::ForceEtcd, survivor.host,
                             Words::tr("Force a new single-member etcd cluster on %1").arg(survivor.host),
                             Words::tr("%1 of %2 etcd members remain, and quorum requires %3; this member keeps its "
                                       "keys and removes the other members")
                                 .arg(picture.surviving.size())
                                 .arg(look.voters.size())
                                 .arg(look.neededVoters())});
    picture.first.push_back(awaiting(Words::tr("Patroni does not start PostgreSQL without etcd")));
    for (const VoterFound &voter : look.voters) {
        if (voter.answered() && voter.host != survivor.host)
            picture.later.push_back(rejoining(
                voter, voter.hasData
                           ? Words::tr("this member’s data belongs to the etcd cluster that lost quorum")
                           : Words::tr("this etcd member has no data and will copy it from %1").arg(survivor.host)));
    }

    picture.meaning
        << Words::tr("The etcd keys on %1 are kept: the cluster configuration, the system identifier and the leader "
                     "history. Changes that the other etcd members committed after %1 lost contact with them are lost.")
               .arg(survivor.host);
    if (!picture.unreached.isEmpty()) {
        const QString gone = joined(picture.unreached);
        picture.meaning << Words::tr(
                               "If you can bring %1 back online, do that instead of this recovery and check again. "
                               "With %2 members running, etcd regains quorum automatically and no keys are lost.")
                               .arg(gone)
                               .arg(look.neededVoters());
        picture.meaning << Words::tr("Do not let %1 start unattended with the old etcd data: if enough old etcd "
                                     "members reach each other, a second leader can be elected (split-brain). Power on "
                                     "one host at a time and run the recovery again to re-add its etcd member.")
                               .arg(gone);
    }
    if (picture.later.empty())
        picture.meaning << Words::tr(
                               "Until another etcd member is back, %1 is a single point of failure for the cluster.")
                               .arg(survivor.host);
    picture.meaning << Words::tr(
        "No etcd data is deleted. Replaced data directories are copied or renamed to *.before-recovery-*.");
}

} // namespace

EtcdPicture etcdPicture(const RecoveryLook &look)
{
    EtcdPicture picture;
    for (const VoterFound &voter : look.voters) {
        if (!voter.answered())
            picture.unreached << voter.host;
        else if (voter.hasData)
            picture.surviving << voter.host;
        else
            picture.wiped << voter.host;
    }
    if (const std::optional<Error> split = splitIn(look)) {
        picture.refused = split;
        return picture;
    }
    if (look.voters.empty() || look.hasQuorum()) {
        picture.verdict = EtcdVerdict::Serves;
        pictureServing(look, picture);
    } else if (picture.surviving.size() >= look.neededVoters()) {
        picture.verdict = EtcdVerdict::CanStart;
        pictureStarting(look, picture);
    } else if (picture.surviving.isEmpty()) {
        picture.verdict = EtcdVerdict::AllLost;
        pictureEmpty(look, picture);
    } else {
        picture.verdict = EtcdVerdict::QuorumLost;
        pictureLost(look, picture);
    }
    return picture;
}

} // namespace howdah
