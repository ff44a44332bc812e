#include "core/cluster/status/promotion_rule.h"

#include "core/base/amount.h"
#include "core/facts/member/member_comparison.h"
#include "core/project/availability/expected_failover.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

struct PromotionText {
    Q_DECLARE_TR_FUNCTIONS(howdah::WhatIf)
};

int newestTimeline(const ClusterStatus &status)
{
    int newest = 0;
    for (const MemberStatus &member : status.members)
        newest = std::max(newest, member.timeline);
    return newest;
}

/// Patroni lists the difference of two positions that were published at different times, which is up to a whole segment after
/// a WAL switch. An election uses the replica's current position, which the leader reports.
std::optional<qint64> electionLag(const MemberStatus &member)
{
    return member.lag && member.receiveBehind ? std::min(*member.lag, *member.receiveBehind) : member.lag;
}

/// Absent if an election does not depend on it.
std::optional<SyncState> syncStateOf(const ClusterStatus &status)
{
    if (synchronousModeInEffect(status) == SynchronousMode::Off || (status.sync && status.sync->leader.isEmpty()))
        return std::nullopt;
    if (status.sync)
        return status.sync;
    SyncState sync{status.leader.toLower(), {}};
    for (const MemberStatus &member : status.members) {
        if (isSynchronous(member.role))
            sync.standbys << member.name.toLower();
    }
    const int confirming = status.patroni.synchronousNodeCount.value_or(defaultSynchronousNodeCount);
    if (status.patroni.quorumCommit == QuorumCommit::On)
        sync.quorum = std::max(0, static_cast<int>(sync.standbys.size()) - confirming);
    return sync;
}

bool isInSyncState(const MemberStatus &member, const SyncState &sync)
{
    return sync.leader == member.name.toLower() || sync.standbys.contains(member.name.toLower());
}

/// The key of a Patroni that hangs stays for ttl. A host that only this computer cannot reach may still respond to the others.
bool isRunning(const MemberStatus &member, const ClusterStatus &status)
{
    return member.isListed() && member.state.acceptsConnections()
           && (member.patroniAnswers || !member.inProject || status.unreachable.contains(member.name));
}

PromotionObstacle lastingObstacle(const MemberStatus &member, const ClusterStatus &status, Promotion promotion)
{
    if (member.noFailover)
        return PromotionObstacle::NoFailover;
    if (member.watchdogFailed)
        return PromotionObstacle::Watchdog;
    // An election with quorum commit also promotes another member, if that has the position of the standbys.
    const bool admitsOthers = promotion == Promotion::Election && status.patroni.quorumCommit == QuorumCommit::On;
    const std::optional<SyncState> sync = syncStateOf(status);
    return member.noSync && sync && !isInSyncState(member, *sync) && !admitsOthers ? PromotionObstacle::NoSync
                                                                                   : PromotionObstacle::None;
}

/// The other members of the sync state, by whether they can vouch for a candidate's position.
struct SyncPeers {
    int votes = 0;
    QStringList missing;
};

SyncPeers syncPeersOf(const MemberStatus &member, const ClusterStatus &status, const SyncState &sync,
                      const QString &leader)
{
    SyncPeers peers;
    for (const MemberStatus &other : status.members) {
        if (other.name == member.name || other.name == leader || !isInSyncState(other, sync))
            continue;
        if (!isRunning(other, status))
            peers.missing << other.name;
        else if (!isBarred(other, status, Promotion::Election))
            ++peers.votes;
    }
    return peers;
}

PromotionObstacle obstacleOf(const MemberStatus &member, const ClusterStatus &status, const QString &leader,
                             Promotion promotion)
{
    using enum PromotionObstacle;
    if (!member.isListed())
        return NotListed;
    if (!isRunning(member, status))
        return NotRunning;
    if (const PromotionObstacle lasting = lastingObstacle(member, status, promotion); lasting != None)
        return lasting;
    if (member.ahead || member.takesWrites)
        return Diverged;
    // A replica that streams follows the leader, even if Patroni still lists its former timeline.
    if (member.timeline != 0 && member.timeline < newestTimeline(status) && !member.state.isStreaming())
        return OldTimeline;
    const std::optional<SyncState> sync = promotion == Promotion::Election ? syncStateOf(status) : std::nullopt;
    if (sync && !isInSyncState(member, *sync))
        return NotSynchronous;
    if (electionLag(member) > status.patroni.maximumLagOnFailover)
        return Lag;
    // The former leader has every commit, so it needs no votes.
    if (sync && sync->leader != member.name.toLower()
        && syncPeersOf(member, status, *sync, leader).votes < sync->quorum)
        return NoQuorum;
    return None;
}

QString obstacleText(const CandidateVerdict &verdict, const MemberStatus &member, const ClusterStatus &status)
{
    using enum PromotionObstacle;
    switch (verdict.obstacle) {
    case NotListed: return PromotionText::tr("Patroni does not list it");
    case NotRunning:
        return member.state.acceptsConnections() ? PromotionText::tr("its Patroni does not respond")
                                                 : PromotionText::tr("its state is \"%1\"").arg(member.state);
    case Diverged: return PromotionText::tr("it has diverged and lacks the leader’s later commits");
    case NoFailover: return PromotionText::tr("it is tagged nofailover");
    case Watchdog: return PromotionText::tr("it cannot use the required watchdog");
    case NoSync: return PromotionText::tr("it is tagged nosync");
    case OldTimeline:
        return PromotionText::tr("it is on timeline %1 and lacks the commits on timeline %2")
            .arg(member.timeline)
            .arg(newestTimeline(status));
    case NotSynchronous: return PromotionText::tr("it is not a synchronous standby");
    case Lag:
        return PromotionText::tr("its replication lag (%1) exceeds maximum_lag_on_failover")
            .arg(bytesText(electionLag(member).value_or(0)));
    case NoQuorum:
        return PromotionText::tr("with quorum commit, too few other standbys can confirm that it has every commit");
    case None: break;
    }
    return {};
}

void describeLoss(CandidateVerdict &verdict, const MemberStatus &member, const ClusterStatus &status)
{
    if (isSynchronous(member.role) && !status.localCommits.isEmpty()) {
        verdict.reason =
            PromotionText::tr("recent commits may be lost, because synchronous_commit is off or local for %1")
                .arg(shortList(status.localCommits));
    } else if (member.role == MemberRole::QuorumStandby) {
        // A commit may have been confirmed by another standby. Patroni elects the most advanced one, so they are ranked by their lag.
        verdict.reason = PromotionText::tr("no data is lost if it is the most advanced quorum standby");
    } else if (member.role == MemberRole::SyncStandby) {
        verdict.lossBytes = 0;
        verdict.reason = PromotionText::tr("no data is lost");
    } else if (!verdict.lossBytes) {
        verdict.reason = PromotionText::tr("the potential data loss is unknown");
    } else {
        // The lag is measured against the position that the leader last wrote to etcd.
        const QString behind = *verdict.lossBytes > 0
                                   ? PromotionText::tr("%1 of unreplicated WAL and the most recent commits")
                                         .arg(bytesText(*verdict.lossBytes))
                                   : PromotionText::tr("the most recent commits");
        verdict.reason = PromotionText::tr("%1 may be lost").arg(behind);
    }
}

} // namespace

SynchronousMode synchronousModeInEffect(const ClusterStatus &status)
{
    const bool isStandby = (status.site && status.site->role == SiteRole::Standby)
                           || std::ranges::count(status.members, MemberRole::StandbyLeader, &MemberStatus::role) > 0;
    return isStandby ? SynchronousMode::Off : status.patroni.synchronousMode;
}

bool isBarred(const MemberStatus &member, const ClusterStatus &status, Promotion promotion)
{
    return lastingObstacle(member, status, promotion) != PromotionObstacle::None;
}

CandidateVerdict promotionVerdict(const MemberStatus &member, const ClusterStatus &status, const QString &leader,
                                  Promotion promotion)
{
    using enum PromotionObstacle;
    CandidateVerdict verdict{member.name, obstacleOf(member, status, leader, promotion), {}, electionLag(member)};
    if (verdict.can()) {
        describeLoss(verdict, member, status);
        return verdict;
    }
    verdict.reason = obstacleText(verdict, member, status);
    if (verdict.obstacle == Diverged || verdict.obstacle == OldTimeline)
        verdict.lossBytes.reset();
    if (const auto sync = syncStateOf(status);
        sync && (verdict.obstacle == NoQuorum || verdict.obstacle == NotSynchronous))
        verdict.awaited = syncPeersOf(member, status, *sync, leader).missing;
    return verdict;
}

std::vector<CandidateVerdict> candidateVerdicts(const ClusterStatus &status, const QString &leader, Promotion promotion)
{
    std::vector<CandidateVerdict> verdicts;
    for (const MemberStatus &member : status.members) {
        if (member.name != leader)
            verdicts.push_back(promotionVerdict(member, status, leader, promotion));
    }
    std::ranges::stable_sort(verdicts, {}, [&](const CandidateVerdict &one) {
        const MemberRole role = std::ranges::find(status.members, one.member, &MemberStatus::name)->role;
        return std::tuple(!one.can(), !isSynchronous(role), one.lossBytes.value_or(INT64_MAX));
    });
    return verdicts;
}

QStringList awaitedByElection(const std::vector<CandidateVerdict> &verdicts)
{
    QStringList awaited;
    for (const CandidateVerdict &verdict : verdicts) {
        if (verdict.can())
            return {};
        awaited += verdict.awaited;
    }
    awaited.removeDuplicates();
    return awaited;
}

QString reasonsOf(const std::vector<CandidateVerdict> &verdicts)
{
    QStringList reasons;
    for (const CandidateVerdict &verdict : verdicts)
        reasons << QStringLiteral("%1: %2").arg(verdict.member, verdict.reason);
    return reasons.join(QStringLiteral("; "));
}

bool stopsWrites(const ClusterStatus &status, const QString &replica)
{
    // From Patroni 5 on, a replica that is tagged nosync confirms nothing, even as the last one.
    return synchronousModeInEffect(status) == SynchronousMode::Strict
           && std::ranges::none_of(status.members, [&](const MemberStatus &member) {
                  return member.name != replica && member.name != status.leader && member.state.acceptsConnections()
                         && !member.noSync;
              });
}

} // namespace howdah
