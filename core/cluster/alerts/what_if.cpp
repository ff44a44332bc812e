#include "core/cluster/alerts/what_if.h"

#include "core/project/availability/expected_failover.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::WhatIf)
};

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
    const auto found = std::ranges::find_if(status.members, [&](const MemberStatus &member) {
        return member.ahead && !isBarred(member, status, Promotion::Election)
               && (synchronousModeInEffect(status) == SynchronousMode::Off
                   || status.patroni.quorumCommit == QuorumCommit::On);
    });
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
        if (status.paused || loss.candidates.empty() || !loss.candidates.front().can()) {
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
        if (stopsWrites(status, loss.candidates.front().member)) {
            loss.serviceGoesOn = false;
            loss.sentence +=
                QLatin1Char(' ')
                + Words::tr("Writes stay blocked until it has a replica, because synchronous mode is strict.");
        }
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
