#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/status/held_election.h"

#include <algorithm>

namespace howdah {

namespace {

Alert about(AlertKind kind, AlertLevel level, const QString &what, const QString &cause, const Advice &next)
{
    return {kind, level, {}, {}, what, cause, next, {}, false};
}

/// Was every host with this role asked, whatever came of it?
bool wereAllAsked(const AlertInput &input, Role role)
{
    const std::vector<const Host *> hosts = input.project.withRole(role);
    return std::all_of(hosts.begin(), hosts.end(), [&](const Host *host) {
        return input.facts.contains(host->name) || input.failures.contains(host->name);
    });
}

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

QString whyNobodyLeads(const AlertInput &input)
{
    const ClusterStatus &status = input.status;
    if (status.etcd.spare() < 0 && status.etcdVoters > 0)
        return AlertText::tr("etcd has no quorum, so Patroni cannot elect a leader");
    if (status.etcd.isFull())
        return AlertText::tr("etcd is out of space and cannot grant leases, so Patroni cannot elect a leader");
    if (status.paused)
        return AlertText::tr("automatic failover is paused, so Patroni does not elect a leader");
    if (noCandidateHasWatchdog(status))
        return AlertText::tr("Patroni requires a watchdog, and no running member can use one");
    if (const QStringList members = lockedOut(input); !members.isEmpty())
        return AlertText::tr("another server is using the PostgreSQL port on %1")
            .arg(members.join(QStringLiteral(", ")));
    const bool anyRuns = std::any_of(status.members.begin(), status.members.end(),
                                     [](const MemberStatus &member) { return member.state.acceptsConnections(); });
    return anyRuns ? AlertText::tr("no member has been promoted yet")
                   : AlertText::tr("no member reports a running PostgreSQL");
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
                "Its data and backups are kept. If nobody decommissioned it, see Disaster recovery in the manual."));
    }
    return about(AlertKind::NotDeployed, AlertLevel::Notice,
                 AlertText::tr("Cluster %1 has not been deployed yet.").arg(input.project.cluster), {},
                 advise(AlertText::tr("Deploy it with %1."), {taskCommand(TaskId::Deploy)}));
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
    Alert alert =
        about(AlertKind::StoreSilent, status.store.failsafe ? AlertLevel::Warning : AlertLevel::Problem,
              status.store.failsafe
                  ? AlertText::tr("Patroni cannot reach etcd; %1 is running in failsafe mode.")
                        .arg(status.leader.isEmpty() ? AlertText::tr("the leader") : status.leader)
                  : AlertText::tr("Patroni cannot reach etcd; the leader becomes read-only when ttl (%1 s) expires.")
                        .arg(sight.input.status.patroni.ttl),
              status.store.failsafe
                  ? AlertText::tr("the leader is demoted as soon as it cannot reach one of the other members")
                  : AlertText::tr("the member states shown come from each member directly, not from etcd"),
              AlertText::tr("Check the etcd logs and the network between the members."));
    alert.since = status.store.seen;
    found.push_back(alert);
}

Advice wayToALeader(const AlertSight &sight, const std::optional<HeldElection> &held)
{
    const ClusterStatus &status = sight.input.status;
    if (held)
        return wayOutOf(*held, notServing(status));
    if (status.etcd.spare() < 0)
        return AlertText::tr("Bring the etcd members back online. Patroni then elects a leader automatically.");
    if (status.etcd.isFull())
        return advise(AlertText::tr("Free space in etcd with %1."), {taskCommand(TaskId::Recover)});
    if (const std::optional<Alert> unmounted = firstUnmountedMember(sight.input))
        return joinAdvice(
            {AlertText::tr("Do not fail over yet: %1 may have the latest commits, and its data disk is not mounted.")
                 .arg(unmounted->host),
             unmounted->next});
    if (status.paused)
        return AlertText::tr("Resume automatic failover, or fail over manually.");
    if (noCandidateHasWatchdog(status))
        return watchdogRemedy(status);
    if (!lockedOut(sight.input).isEmpty())
        return AlertText::tr("Deploy again. The plan identifies the conflicting server, and permanently disables it if "
                             "it is Debian’s default cluster.");
    return AlertText::tr("Wait up to ttl seconds for Patroni to elect a leader. If none is elected, check the members’ "
                         "logs or fail over manually.");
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
        AlertText::tr("Do not fail over while that primary is running. Get Patroni running on %1 first.")
            .arg(primary->name));
}

void addNoLeader(const AlertSight &sight, std::vector<Alert> &found)
{
    if (const std::optional<Alert> unconfirmed = unconfirmedLeader(sight.input)) {
        found.push_back(*unconfirmed);
        return;
    }
    const QDateTime &seen = sight.input.leaderSeen;
    const std::optional<HeldElection> held = heldElection(sight.input.status, sight.input.facts);
    Alert alert =
        about(AlertKind::NoLeader, AlertLevel::Problem,
              seen.isValid() ? AlertText::tr("The cluster has no leader; clients have been unable to write since %1.")
                                   .arg(clockText(seen, sight.input.now))
                             : AlertText::tr("The cluster has no leader; clients cannot write."),
              held ? causeOf(*held) : whyNobodyLeads(sight.input), wayToALeader(sight, held));
    alert.since = seen;
    found.push_back(alert);
}

} // namespace

void addLeadership(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    if (status.leader.isEmpty() && !status.members.empty() && wasTold(sight.input))
        addNoLeader(sight, found);
    if (status.paused)
        found.push_back(
            about(AlertKind::Paused, AlertLevel::Warning,
                  status.leader.isEmpty()
                      ? AlertText::tr("Automatic failover is paused.")
                      : AlertText::tr("Automatic failover is paused; if %1 fails, no replica will be promoted.")
                            .arg(status.leader),
                  {}, AlertText::tr("Resume automatic failover when maintenance is complete.")));
    addStore(sight, found);
    if (status.scheduled)
        found.push_back(
            about(AlertKind::ScheduledSwitchover, AlertLevel::Notice,
                  AlertText::tr("A switchover to %1 is scheduled for %2.")
                      .arg(status.scheduled->to.isEmpty() ? AlertText::tr("the best replica") : status.scheduled->to,
                           clockText(status.scheduled->at, sight.input.now)),
                  {}, AlertText::tr("You can cancel the switchover before it starts.")));
}

namespace {

void addVoter(const EtcdVoterStatus &voter, const AlertLimits &limits, std::vector<Alert> &found)
{
    if (voter.corrupt) {
        Alert alert = about(AlertKind::EtcdAlarm, AlertLevel::Problem,
                            AlertText::tr("etcd on %1 has detected data corruption.").arg(voter.host),
                            AlertText::tr("alarm %1").arg(QStringLiteral("CORRUPT")),
                            AlertText::tr("Remove this etcd member, then add it again with an empty data directory."));
        alert.subject = alert.host = voter.host;
        found.push_back(alert);
    }
    if (voter.size > (qint64{limits.etcdMegabytes} << 20)) {
        Alert alert = about(
            AlertKind::EtcdSize, AlertLevel::Warning,
            AlertText::tr("The etcd database on %1 has grown to %2; etcd rejects writes at its quota (default: 2 GiB).")
                .arg(voter.host, bytesText(voter.size)),
            {}, AlertText::tr("Compact and defragment etcd."));
        alert.subject = alert.host = voter.host;
        found.push_back(alert);
    }
}

/// One voter without room is enough: the alarm is the whole cluster's.
void addFullEtcd(const EtcdStatus &etcd, std::vector<Alert> &found)
{
    QStringList who;
    for (const EtcdVoterStatus &voter : etcd.voters) {
        if (voter.noSpace)
            who << voter.host;
    }
    const QString cause =
        who.isEmpty() ? AlertText::tr("alarm %1").arg(QStringLiteral("NOSPACE"))
                      : AlertText::tr("alarm %1 on %2").arg(QStringLiteral("NOSPACE"), who.join(QStringLiteral(", ")));
    found.push_back(about(AlertKind::EtcdAlarm, AlertLevel::Problem,
                          AlertText::tr("etcd is out of space and rejects writes, so failover is not possible."), cause,
                          advise(AlertText::tr("Free space in etcd with %1."), {taskCommand(TaskId::Recover)})));
}

/// "; pg2 says: …" of each that has said something.
QString wordsOfAll(const AlertInput &input, const QStringList &hosts)
{
    QString all;
    for (const QString &host : hosts) {
        if (const QString words = lastWordsOf(input, host); !words.isEmpty())
            all += QStringLiteral("; ") + words;
    }
    return all;
}

/// Without a quorum no voter votes, those that run included: only the others are to be started.
void addLostQuorum(const AlertSight &sight, std::vector<Alert> &found)
{
    const EtcdStatus &etcd = sight.input.status.etcd;
    QStringList running;
    QStringList missing;
    for (const EtcdVoterStatus &voter : etcd.voters)
        (voter.answers ? running : missing) << voter.host;
    const bool areApart = running.size() >= etcd.needed();
    const QString who = (areApart ? running : missing).join(QStringLiteral(", "));
    const QString effect = sight.input.status.failsafeMode
                               ? AlertText::tr("the current leader keeps its role only while it can reach every member")
                               : AlertText::tr("the current leader becomes read-only when ttl expires");
    const QString cause = areApart
                              ? AlertText::tr("the etcd members on %1 are running but cannot reach each other").arg(who)
                              : AlertText::tr("etcd is unavailable on %1").arg(who) + wordsOfAll(sight.input, missing);
    found.push_back(about(
        AlertKind::QuorumLost, AlertLevel::Problem,
        AlertText::tr("etcd has no quorum (%1 of %2 members running, %3 required); Patroni cannot elect a leader.")
            .arg(running.size())
            .arg(etcd.voters.size())
            .arg(etcd.needed()),
        effect + QStringLiteral("; ") + cause,
        areApart ? Advice(AlertText::tr("Allow connections between the etcd members on TCP port %1.")
                              .arg(sight.input.project.etcd.peerPort))
                 : advise(AlertText::tr("Start etcd on %1; no other action is needed once quorum is restored. If the "
                                        "loss is permanent, use %2."),
                          {who, taskCommand(TaskId::Recover)})));
}

} // namespace

void addEtcd(const AlertSight &sight, std::vector<Alert> &found)
{
    const EtcdStatus &etcd = sight.input.status.etcd;
    const auto all = static_cast<int>(etcd.voters.size());
    if (all == 0 || etcd.reached() == 0 || !wereAllAsked(sight.input, Role::Etcd))
        return;
    QStringList silent;
    for (const EtcdVoterStatus &voter : etcd.voters) {
        if (!voter.healthy)
            silent << voter.host;
        addVoter(voter, sight.limits, found);
    }
    if (etcd.isFull())
        addFullEtcd(etcd, found);
    // Those that are missing are not reached from here, which has an alert of its own.
    const bool isProven = etcd.healthy() < etcd.needed() && etcd.spare() >= 0;
    if (silent.isEmpty() || isProven)
        return;
    if (etcd.spare() < 0) {
        addLostQuorum(sight, found);
        return;
    }
    const QString who = silent.join(QStringLiteral(", "));
    const bool areAllReached = std::ranges::all_of(etcd.voters, &EtcdVoterStatus::reached);
    found.push_back(about(
        AlertKind::QuorumWeak, AlertLevel::Warning,
        etcd.spare() == 0 ? AlertText::tr("%1 of %2 etcd members are healthy. One more failure loses quorum.")
                                .arg(etcd.healthy())
                                .arg(all)
                          : AlertText::tr("%1 of %2 etcd members are healthy.").arg(etcd.healthy()).arg(all),
        AlertText::tr("etcd is unavailable on %1").arg(who) + wordsOfAll(sight.input, silent),
        areAllReached ? advise(AlertText::tr("Check the etcd log on %1. If etcd has lost its data there, run %2."),
                               {who, taskCommand(TaskId::Recover)})
                      : Advice(AlertText::tr("Make sure that etcd and its host are running: %1.").arg(who))));
}

} // namespace howdah
