#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/status/held_election.h"

#include <algorithm>

namespace howdah {

namespace {

bool hasMemberList(const ClusterFacts &facts)
{
    return std::ranges::any_of(facts, [](const HostFacts &host) { return host.patroniCluster.has_value(); });
}

/// Did any member tell who leads?
bool wasTold(const AlertInput &input)
{
    return wereAllAsked(input, Role::Postgres) || hasMemberList(input.facts);
}

/// Members that cannot start because another server has their port.
QStringList lockedOut(const AlertInput &input)
{
    QStringList members;
    for (const MemberStatus &member : input.status.members) {
        if (!member.state.acceptsConnections() && !portRivalOn(input, member.name).isEmpty())
            members << member.name;
    }
    return members;
}

QStringList notServing(const ClusterStatus &status)
{
    QStringList names;
    for (const MemberStatus &member : status.members) {
        if (!member.isListed() || !member.state.acceptsConnections())
            names << member.name;
    }
    return names;
}

} // namespace

Alert nobodyReached(const AlertInput &input)
{
    const Error &first = input.failures.first();
    return about(AlertKind::NobodyReached, AlertLevel::Problem,
                 first.kind == ErrorKind::Parse || first.kind == ErrorKind::RemoteExit
                     ? AlertText::tr("Could not read the status of any host: %1").arg(first.what)
                     : AlertText::tr("This computer cannot reach any host: %1").arg(first.what),
                 {},
                 first.hint.isEmpty()
                     ? Advice(AlertText::tr("Check this computer’s network, the jump host and the SSH agent."))
                     : first.hint);
}

std::optional<Alert> notDeployed(const AlertInput &input)
{
    // A disk that is not mounted hides the data, and not the unit of Patroni.
    const auto isBare = [](const HostFacts &host) {
        bool isKnown = false;
        for (auto unit = host.units.cbegin(); unit != host.units.cend(); ++unit) {
            const bool isPatroni = unit.key().startsWith(QLatin1String("patroni"));
            isKnown = isKnown || isPatroni;
            if (isPatroni && unit->load != QLatin1String("not-found"))
                return false;
        }
        return isKnown && !host.patroni && !host.patroniCluster;
    };
    const std::vector<const Host *> members = input.project.withRole(Role::Postgres);
    const auto everyMember = [&](const auto &holds) {
        return !members.empty() && std::ranges::all_of(members, [&](const Host *member) {
            return input.facts.contains(member->name) && holds(hostIn(input.facts, member->name));
        });
    };
    if (!everyMember(isBare))
        return std::nullopt;
    if (!everyMember([](const HostFacts &host) { return host.control.isEmpty(); })) {
        // Decommissioning keeps the data, and removes the services and the deployment record.
        if (input.project.isForeign()
            || !everyMember([](const HostFacts &host) { return !host.operations.deployment; }))
            return std::nullopt;
        return about(
            AlertKind::Decommissioned, AlertLevel::Notice,
            AlertText::tr("Cluster %1 is decommissioned.").arg(input.project.cluster),
            AlertText::tr("its members have their data directories, but no services"),
            AlertText::tr(
                "If nobody decommissioned it, see Disaster recovery in the manual; its data and backups are kept."));
    }
    return about(AlertKind::NotDeployed, AlertLevel::Notice,
                 AlertText::tr("Cluster %1 has not been deployed yet.").arg(input.project.cluster), {},
                 byDeploying(AlertText::tr("Deploy the project.")));
}

void judgePause(Alert &alert, const QDateTime &now, const AlertLimits &limits)
{
    const qint64 seconds = alert.since.secsTo(now);
    if (seconds < limits.pausedMinutes * 60LL)
        return;
    alert.level = AlertLevel::Problem;
    alert.cause = AlertText::tr("paused for %1").arg(spanText(seconds));
}

namespace {

void addStore(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    if (!status.store.silent || !wereAllAsked(sight.input, Role::Postgres))
        return;
    QStringList silent;
    for (const MemberStatus &member : status.members) {
        if (hostIn(sight.input.facts, member.name).patroni)
            silent << member.name;
    }
    const QString what =
        status.store.failsafe ? AlertText::tr("Patroni cannot reach etcd; %1 is running in failsafe mode.")
                                    .arg(status.leader.isEmpty() ? AlertText::tr("the leader") : status.leader)
        : status.isListUnread ? AlertText::tr("Patroni on %1 cannot reach etcd.").arg(silent.join(QStringLiteral(", ")))
                              : AlertText::tr("Patroni cannot reach etcd; the leader becomes read-only within %1 s.")
                                    .arg(status.patroni.ttl);
    Alert alert = about(AlertKind::StoreSilent, status.store.failsafe ? AlertLevel::Warning : AlertLevel::Problem, what,
                        status.store.failsafe
                            ? AlertText::tr("the leader is demoted as soon as it cannot reach one of the other members")
                            : AlertText::tr("the member states shown come from each member directly, not from etcd"),
                        AlertText::tr("Check the etcd logs and the network between the members."));
    alert.since = status.store.seen;
    alert.dependsOn = silent;
    found.push_back(alert);
}

/// Why none of the running members may be promoted; "" = one may.
QString whyNobodyIsEligible(std::vector<CandidateVerdict> verdicts, const QStringList &away)
{
    if (std::ranges::any_of(verdicts, &CandidateVerdict::can))
        return {};
    std::erase_if(verdicts, [&](const CandidateVerdict &verdict) { return away.contains(verdict.member); });
    return reasonsOf(verdicts);
}

struct ElectionVerdict {
    QString cause;
    Advice next;
    bool needsAction =
        false; ///< it would remain after the faults that have their own alerts are resolved, or offers a way around them
    bool isPending = false;
    std::optional<FailedPart> component{};
};

/// What keeps Patroni from holding an election at all.
std::optional<ElectionVerdict> obstacleToElection(const AlertInput &input)
{
    const ClusterStatus &status = input.status;
    if (status.etcd.spare() < 0 && status.etcd.reached() > 0)
        return ElectionVerdict{AlertText::tr("etcd has no quorum, so Patroni cannot elect a leader"),
                               AlertText::tr("Bring the etcd members back online; Patroni then elects a leader.")};
    if (status.etcd.isFull())
        return ElectionVerdict{
            AlertText::tr("etcd is out of space and cannot grant leases, so Patroni cannot elect a leader"),
            withCommand(AlertText::tr("Free space in etcd."), taskCommand(TaskId::Recover, "PROJECT"))};
    const std::optional<Alert> unmounted = firstUnmountedMember(input);
    if (status.paused && !unmounted)
        return ElectionVerdict{AlertText::tr("automatic failover is paused, so Patroni does not elect a leader"),
                               withCommand(AlertText::tr("Resume automatic failover, or fail over manually."),
                                           taskCommand(TaskId::Resume, "PROJECT")),
                               true};
    if (unmounted)
        return ElectionVerdict{
            AlertText::tr("%1 may have the latest commits, and its data disk is not mounted; do not fail over yet")
                .arg(unmounted->host),
            unmounted->next};
    if (noCandidateHasWatchdog(status))
        return ElectionVerdict{AlertText::tr("Patroni requires a watchdog, and no running member can use one"),
                               watchdogRemedy(status), true};
    if (const QStringList members = lockedOut(input); !members.isEmpty())
        return ElectionVerdict{
            AlertText::tr("another server is using the PostgreSQL port on %1").arg(members.join(QStringLiteral(", "))),
            byDeploying(AlertText::tr(
                "Deploy again, which identifies that server, and disables it if it is Debian’s default cluster."))};
    return std::nullopt;
}

std::optional<ElectionVerdict> awaitedArchive(const ClusterStatus &status, const QStringList &away)
{
    const auto waiting = std::ranges::find_if(status.members, &MemberStatus::awaitsArchive);
    if (waiting == status.members.end())
        return std::nullopt;
    const QString next =
        away.isEmpty()
            ? AlertText::tr("Restore the connection to the repository; only if that is impossible, fail over and lose "
                            "the commits that the new leader lacks.")
            : AlertText::tr("Restore the connection to the repository, or bring %1 back online; only if neither is "
                            "possible, fail over and lose the commits that the new leader lacks.")
                  .arg(away.join(QStringLiteral(", ")));
    return ElectionVerdict{
        AlertText::tr("%1 lacks WAL of the former leader, and cannot read the backup repository").arg(waiting->name),
        withCommand(next, taskCommand(TaskId::Failover, "PROJECT MEMBER")), true, false, FailedPart::Repository};
}

ElectionVerdict electionVerdict(const AlertInput &input)
{
    const ClusterStatus &status = input.status;
    const QStringList away = notServing(status);
    if (const std::optional<HeldElection> held = heldElection(status, input.facts))
        return {causeOf(*held), wayOutOf(*held, away), true};
    if (const std::optional<ElectionVerdict> obstacle = obstacleToElection(input))
        return *obstacle;
    const QString readLogs = AlertText::tr("Find the reason in Patroni’s log on the members.");
    if (away.size() == std::ssize(status.members))
        return {AlertText::tr("no member reports a running PostgreSQL"), readLogs, false, true};
    const std::vector<CandidateVerdict> verdicts = candidateVerdicts(status, {});
    if (const QStringList awaited = awaitedByElection(verdicts); !awaited.isEmpty())
        return {awaitedMembersCause(awaited), awaitedMembersAdvice(awaited), true, true};
    const QString reasons = whyNobodyIsEligible(verdicts, away);
    if (reasons.isEmpty())
        return {AlertText::tr("no member has been promoted yet"), readLogs, false, true};
    if (const std::optional<ElectionVerdict> archive = awaitedArchive(status, away))
        return *archive;
    const QString next =
        away.isEmpty()
            ? AlertText::tr("Fail over to the most advanced member; commits that it lacks are lost.")
            : AlertText::tr("Bring %1 back online, or fail over and lose the commits that the new leader lacks.")
                  .arg(away.join(QStringLiteral(", ")));
    return {AlertText::tr("Patroni may not promote any running member (%1)").arg(reasons),
            withCommand(next, taskCommand(TaskId::Failover, "PROJECT MEMBER")), true, true};
}

/// Only a load balancer can still show that clients find no leader.
Alert unknownLeader(const AlertInput &input)
{
    const auto &balancers = input.status.balancers;
    const bool findsNone = !balancers.empty() && std::ranges::all_of(balancers, [](const BalancerStatus &balancer) {
        return balancer.hasStatistics && balancer.primary.up() == 0;
    });
    return about(AlertKind::NoLeader, findsNone ? AlertLevel::Problem : AlertLevel::Unknown,
                 findsNone ? AlertText::tr("No load balancer finds a leader.")
                           : AlertText::tr("Could not determine the leader."),
                 AlertText::tr("no current member list could be read, and some members did not respond"),
                 AlertText::tr("Restore the connection to the members."));
}

/// Only Patroni reports the leader lock, which a running primary may still hold.
std::optional<Alert> unconfirmedLeader(const AlertInput &input)
{
    const auto primary = std::ranges::find_if(input.status.members, &MemberStatus::isWritable);
    if (primary == input.status.members.end() || hostIn(input.facts, primary->name).patroni
        || hasMemberList(input.facts))
        return std::nullopt;
    return about(
        AlertKind::NoLeader, AlertLevel::Problem,
        AlertText::tr("No Patroni reports a leader, but PostgreSQL on %1 is running as a primary.").arg(primary->name),
        AlertText::tr("load balancers take a member out of service while its Patroni does not respond"),
        AlertText::tr("Get Patroni running on %1, and do not fail over while that primary is running.")
            .arg(primary->name));
}

Alert noLeader(const AlertInput &input)
{
    if (const std::optional<Alert> unconfirmed = unconfirmedLeader(input))
        return *unconfirmed;
    if (input.status.isLeaderUnknown())
        return unknownLeader(input);
    const QDateTime &seen = input.leaderSeen;
    const ElectionVerdict verdict = electionVerdict(input);
    Alert alert =
        about(AlertKind::NoLeader, AlertLevel::Problem,
              seen.isValid() ? AlertText::tr("The cluster has no leader; clients have been unable to write since %1.")
                                   .arg(clockText(seen, input.now))
                             : AlertText::tr("The cluster has no leader; clients cannot write."),
              verdict.cause, verdict.next);
    alert.since = seen;
    alert.hasOwnCause = verdict.needsAction;
    alert.component = verdict.component;
    const PatroniSettings &patroni = input.status.patroni;
    if (verdict.isPending)
        alert.patience = patienceWith(input, {}, patroni.ttl + 2 * patroni.loopWait + patroni.retryTimeout,
                                      AlertText::tr("Wait until %1 for Patroni to elect a leader."));
    return alert;
}

/// A new leader, and the replicas of a new cluster, need a cycle or two of Patroni.
void addSynchronousStandby(const AlertInput &input, std::vector<Alert> &found)
{
    const ClusterStatus &status = input.status;
    const SynchronousMode mode = synchronousModeInEffect(status);
    const HostFacts &leader = hostIn(input.facts, status.leader);
    if (mode == SynchronousMode::Off || status.members.size() < 2 || status.store.silent || !saysLeader(leader)
        || !leader.patroniConfig || std::ranges::any_of(status.members, isSynchronous, &MemberStatus::role))
        return;
    Alert alert =
        about(AlertKind::NoSynchronousStandby, AlertLevel::Problem,
              AlertText::tr("The leader %1 has no synchronous standby.").arg(status.leader),
              mode == SynchronousMode::Strict
                  ? AlertText::tr("in strict mode, commits are blocked")
                  : AlertText::tr("new commits exist only on the leader, so no replica would be promoted if it failed"),
              AlertText::tr("Start or repair a replica that is not tagged nosync."));
    alert.patience =
        patienceWith(input, {}, 3 * status.patroni.loopWait, AlertText::tr("Wait until %1 for Patroni to choose one."));
    found.push_back(alert);
}

} // namespace

void addLeadership(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    if (status.leader.isEmpty() && !status.members.empty() && wasTold(sight.input))
        found.push_back(noLeader(sight.input));
    if (status.paused)
        found.push_back(
            about(AlertKind::Paused, AlertLevel::Warning,
                  status.leader.isEmpty()
                      ? AlertText::tr("Automatic failover is paused.")
                      : AlertText::tr("Automatic failover is paused; if %1 fails, no replica will be promoted.")
                            .arg(status.leader),
                  {}, AlertText::tr("Resume automatic failover when maintenance is complete.")));
    addStore(sight, found);
    addSynchronousStandby(sight.input, found);
    if (status.scheduled)
        found.push_back(
            about(AlertKind::ScheduledSwitchover, AlertLevel::Notice,
                  AlertText::tr("A switchover to %1 is scheduled for %2.")
                      .arg(status.scheduled->to.isEmpty() ? AlertText::tr("the best replica") : status.scheduled->to,
                           clockText(status.scheduled->at, sight.input.now)),
                  {}, AlertText::tr("You can cancel the switchover before it starts.")));
}

} // namespace howdah
