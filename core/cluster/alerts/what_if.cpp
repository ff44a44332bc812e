#include "core/cluster/alerts/what_if.h"

#include "core/base/amount.h"
#include "core/facts/member/member_comparison.h"
#include "core/project/availability/expected_failover.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

struct Words {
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

CandidateVerdict verdictOf(const MemberStatus &member, const ClusterStatus &status)
{
    const std::optional<qint64> lag = electionLag(member);
    CandidateVerdict verdict{member.name, false, {}, lag};
    if (!member.isListed()) {
        verdict.reason = Words::tr("Patroni does not list it");
        return verdict;
    }
    if (!member.state.acceptsConnections()) {
        verdict.reason = Words::tr("its state is \"%1\"").arg(member.state);
        return verdict;
    }
    if (member.ahead || member.takesWrites) {
        verdict.lossBytes.reset();
        verdict.reason = Words::tr("it has diverged and lacks the leader’s later commits");
        return verdict;
    }
    if (member.noFailover) {
        verdict.reason = Words::tr("tagged nofailover");
        return verdict;
    }
    // One that streams follows the leader, even where Patroni still names the timeline of before.
    const int newest = newestTimeline(status);
    if (member.timeline != 0 && member.timeline < newest && !member.state.isStreaming()) {
        verdict.lossBytes.reset();
        verdict.reason =
            Words::tr("it is on timeline %1 and lacks the commits on timeline %2").arg(member.timeline).arg(newest);
        return verdict;
    }
    const bool synchronous = isSynchronous(member.role);
    if (synchronousModeInEffect(status) != SynchronousMode::Off && !synchronous) {
        verdict.reason = Words::tr("it is not a synchronous standby");
        return verdict;
    }
    if (lag && *lag > status.patroni.maximumLagOnFailover) {
        verdict.reason = Words::tr("its replication lag (%1) exceeds maximum_lag_on_failover").arg(bytesText(*lag));
        return verdict;
    }
    verdict.can = true;
    if (synchronous && !status.localCommits.isEmpty()) {
        verdict.reason = Words::tr("recent commits may be lost, because synchronous_commit is off or local for %1")
                             .arg(shortList(status.localCommits));
    } else if (member.role == MemberRole::QuorumStandby) {
        // A commit may have been confirmed by another standby. Patroni elects the most advanced one, so they are ranked by their lag.
        verdict.reason = Words::tr("no data is lost if it is the most advanced quorum standby");
    } else if (synchronous) {
        verdict.lossBytes = 0;
        verdict.reason = Words::tr("no data is lost");
    } else if (!lag) {
        verdict.reason = Words::tr("the potential data loss is unknown");
    } else {
        // The lag is measured against what the leader last told etcd, and it has written on since.
        const QString behind =
            *lag > 0 ? Words::tr("%1 of unreplicated WAL and the most recent commits").arg(bytesText(*lag))
                     : Words::tr("the most recent commits");
        verdict.reason = Words::tr("%1 may be lost").arg(behind);
    }
    return verdict;
}

/// One that is not reached from here may run all the same.
bool isBalancedWithout(const Project &project, const ClusterStatus &status, const QString &host)
{
    if (status.balancers.empty())
        return project.withRole(Role::Haproxy).size() > 1;
    return std::any_of(status.balancers.begin(), status.balancers.end(), [&](const BalancerStatus &balancer) {
        const bool takesAddress = !balancer.virtualIp || balancer.virtualIp->unitState == u"active";
        return balancer.host != host && ((balancer.runs && takesAddress) || !balancer.reached);
    });
}

/// Patroni compares positions alone, so one that is ahead of its leader is elected first. Null: there is none, or nobody is elected.
const MemberStatus *winsByPosition(const ClusterStatus &status)
{
    const auto found = std::find_if(status.members.begin(), status.members.end(),
                                    [](const MemberStatus &member) { return member.ahead && !member.noFailover; });
    return status.paused || found == status.members.end() ? nullptr : &*found;
}

QString quorumSentence(const HostLoss &loss)
{
    return Words::tr("etcd is left with %1 of the %2 members that its quorum needs")
        .arg(loss.votersLeft)
        .arg(loss.votersNeeded);
}

QString withoutQuorum(const HostLoss &loss, const ClusterStatus &status)
{
    if (status.site && status.site->role == SiteRole::Standby && !loss.serviceGoesOn)
        return Words::tr(
            "this standby site loses its etcd quorum and its leader. Writes at the primary site continue.");
    return loss.serviceGoesOn
               ? Words::tr(
                     "%1 remains the leader as long as it can reach every member. %2, so failover is not possible.")
                     .arg(status.leader, quorumSentence(loss))
               : Words::tr("the cluster has no leader. %1, so writes stop until quorum "
                           "is restored.")
                     .arg(quorumSentence(loss));
}

} // namespace

SynchronousMode synchronousModeInEffect(const ClusterStatus &status)
{
    const bool isStandby = (status.site && status.site->role == SiteRole::Standby)
                           || std::ranges::count(status.members, MemberRole::StandbyLeader, &MemberStatus::role) > 0;
    return isStandby ? SynchronousMode::Off : status.patroni.synchronousMode;
}

std::vector<CandidateVerdict> candidateVerdicts(const ClusterStatus &status, const QString &leader)
{
    std::vector<CandidateVerdict> candidates;
    for (const MemberStatus &member : status.members) {
        if (member.name != leader)
            candidates.push_back(verdictOf(member, status));
    }
    std::stable_sort(candidates.begin(), candidates.end(), [](const CandidateVerdict &a, const CandidateVerdict &b) {
        if (a.can != b.can)
            return a.can;
        return a.lossBytes.value_or(INT64_MAX) < b.lossBytes.value_or(INT64_MAX);
    });
    return candidates;
}

bool stopsWrites(const ClusterStatus &status, const QString &replica)
{
    return synchronousModeInEffect(status) == SynchronousMode::Strict
           && std::none_of(status.members.begin(), status.members.end(), [&](const MemberStatus &member) {
                  return member.name != replica && member.name != status.leader && member.state.acceptsConnections();
              });
}

namespace {

QString withoutReplica(const ClusterStatus &status, const QString &replica)
{
    if (stopsWrites(status, replica))
        return Words::tr("writes stop, because strict synchronous mode requires a replica and no other is available.");
    const bool isLast = std::none_of(status.members.begin(), status.members.end(), [&](const MemberStatus &member) {
        return member.name != replica && member.name != status.leader && member.state.acceptsConnections();
    });
    return (isLast ? Words::tr("%1 remains the leader, with no replica left to fail over to.")
                   : Words::tr("%1 remains the leader; read-only clients move to the other replicas."))
        .arg(status.leader);
}

} // namespace

HostLoss ifHostDies(const Project &project, const ClusterStatus &status, const QString &name)
{
    HostLoss loss;
    const Host *host = project.findHost(name);
    if (host == nullptr)
        return loss;
    loss.votersNeeded = status.etcd.needed();
    loss.votersLeft = status.etcd.votingWithout(name);
    const bool quorum = status.etcd.voters.empty() || loss.votersLeft >= loss.votersNeeded;
    const bool isBalanced = !host->has(Role::Haproxy) || isBalancedWithout(project, status, name);
    const bool leads = status.leader == name;
    const QString ifDies = Words::tr("If %1 fails now: ").arg(name);

    if (!quorum) {
        // In failsafe mode the leader asks every member that it knew, so the loss of one ends that.
        loss.serviceGoesOn = status.failsafeMode && !host->has(Role::Postgres) && !status.leader.isEmpty();
        loss.sentence = ifDies + withoutQuorum(loss, status);
        return loss;
    }
    if (leads) {
        loss.candidates = candidateVerdicts(status, name);
        if (const MemberStatus *ahead = winsByPosition(status)) {
            loss.serviceGoesOn = false;
            loss.sentence = ifDies
                            + Words::tr("%1 is promoted because it has the highest WAL position, and the commits that "
                                        "it never received are lost. Reinitialize %1 to prevent this.")
                                  .arg(ahead->name);
            return loss;
        }
        if (status.paused || loss.candidates.empty() || !loss.candidates.front().can) {
            loss.serviceGoesOn = false;
            loss.sentence =
                ifDies
                + (status.paused ? Words::tr("no replica is promoted, because automatic failover is paused.")
                                 : Words::tr("no replica is eligible for promotion."));
            return loss;
        }
        const ExpectedFailover expected = expectedFailover(status.patroni);
        loss.outageFrom = expected.hostLossFrom;
        loss.outageTo = expected.hostLossTo;
        const bool isOpen = std::ranges::count(loss.candidates, true, &CandidateVerdict::can) > 1;
        loss.sentence = ifDies
                        + Words::tr("%1 is promoted in about %2 to %3 s; %4.")
                              .arg(isOpen ? Words::tr("the most advanced replica") : loss.candidates.front().member)
                              .arg(loss.outageFrom)
                              .arg(loss.outageTo)
                              .arg(loss.candidates.front().reason);
        if (!isBalanced) {
            loss.serviceGoesOn = false;
            loss.sentence +=
                QLatin1Char(' ') + Words::tr("Clients cannot connect: no other load balancer is available.");
        }
        return loss;
    }
    if (host->has(Role::Haproxy)) {
        loss.serviceGoesOn = isBalanced;
        loss.sentence =
            ifDies
            + (isBalanced ? Words::tr("clients connect through the other load balancers.")
                          : Words::tr("clients cannot connect, because no other load balancer is available. "
                                      "The cluster itself keeps running."));
        return loss;
    }
    if (host->has(Role::Postgres)) {
        loss.serviceGoesOn = !stopsWrites(status, name);
        loss.sentence = ifDies + withoutReplica(status, name);
        return loss;
    }
    loss.sentence = ifDies + Words::tr("the cluster keeps running; %1.").arg(quorumSentence(loss));
    return loss;
}

} // namespace howdah
