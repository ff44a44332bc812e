#pragma once

#include "core/base/task_table.h"
#include "core/cluster/alerts/alerts.h"

#include <QCoreApplication>

namespace howdah {

// The rules behind alertsOf(), by what they are about. Each adds what it finds.

/// Texts of alerts, in the language of the program: one that installs no translator reads English.
struct AlertText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Alerts)
};

/// A schedule is in the hosts' time zone, so its job may have run this many seconds before its time in UTC.
inline constexpr qint64 timeZoneSlack = 12LL * 3600;

struct AlertSight {
    const AlertInput &input;
    const AlertLimits &limits;
};

/// About one host, which is also what it is known by from one look to the next.
[[nodiscard]] inline Alert alertOn(const QString &host, AlertKind kind, AlertLevel level, const QString &what,
                                   const QString &cause, const Advice &next)
{
    return {kind, level, host, host, what, cause, next, {}, false};
}

[[nodiscard]] inline Alert about(AlertKind kind, AlertLevel level, const QString &what, const QString &cause,
                                 const Advice &next)
{
    return alertOn({}, kind, level, what, cause, next);
}

/// Whether every host with this role has answered or failed.
[[nodiscard]] bool wereAllAsked(const AlertInput &input, Role role);

[[nodiscard]] inline Advice byDeploying(const QString &sentence)
{
    return withCommand(sentence, taskCommand(TaskId::Deploy, "PROJECT"));
}

/// Counted from the last change of this member or of the leader that a load balancer or the member itself reports.
[[nodiscard]] Patience patienceWith(const AlertInput &input, const QString &member, int seconds,
                                    const QString &sentence);

/// What the members find when they connect to a host that this computer does not reach.
struct Witnesses {
    QStringList reaching;
    QStringList failing;
    [[nodiscard]] bool confirmLoss() const { return reaching.isEmpty() && !failing.isEmpty(); }
};
[[nodiscard]] Witnesses witnessesOf(const ClusterFacts &facts, const QString &host);

/// "pg2 says: FATAL: …"; "" = the services there that do not serve say nothing of a failure.
[[nodiscard]] QString lastWordsOf(const AlertInput &input, const QString &host);
/// The other server that has PostgreSQL's port on this member; "" = none.
[[nodiscard]] QString portRivalOn(const AlertInput &input, const QString &member);

/// The level of the alert for a filesystem of which the share `used`, 0 to 1, is in use.
[[nodiscard]] std::optional<AlertLevel> diskLevel(const Mount &mount, double used, const AlertLimits &limits);

struct DiskUsage {
    QString mount;
    int percent = 0;
};

/// Of the filesystems that the disk alerts cover.
[[nodiscard]] std::optional<DiskUsage> fullestDisk(const Project &project, const Host &host, const HostFacts &facts);

/// A member whose data disk is not mounted, and the first of all such members.
[[nodiscard]] std::optional<Alert> unmountedMember(const AlertInput &input, const QString &host);
[[nodiscard]] std::optional<Alert> firstUnmountedMember(const AlertInput &input);
/// For a member whose PostgreSQL is down, if the cause is known: a full disk, a pause, or an error in its log.
[[nodiscard]] std::optional<Alert> explainedOutage(const AlertInput &input, const MemberStatus &member);

[[nodiscard]] Alert nobodyReached(const AlertInput &input);
/// Where no database host has anything of the cluster yet; then nothing else is missing.
[[nodiscard]] std::optional<Alert> notDeployed(const AlertInput &input);
/// What the member checks report: stalls, fences and unarchived WAL.
void addMemberReports(const AlertSight &sight, std::vector<Alert> &found);
/// Partitions, blocked ports and packet loss between the hosts that answer.
void addNetworkAlerts(const AlertSight &sight, std::vector<Alert> &found);
void addLeadership(const AlertSight &sight, std::vector<Alert> &found);
/// Members that Patroni lists and the project lacks.
void addNotInProject(const AlertSight &sight, std::vector<Alert> &found);
void addEtcd(const AlertSight &sight, std::vector<Alert> &found);
void addMembers(const AlertSight &sight, std::vector<Alert> &found);
/// Damaged pages, transaction numbers that run out, a replica that was told to stand still.
void addData(const AlertSight &sight, std::vector<Alert> &found);
void addLossAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Prepared and idle transactions, lock waits, the xmin horizon.
void addTransactionAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Sessions that are blocked, statements that fail, and replicas that get no readers.
void addClientAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Replication slots that are invalidated or retain too much WAL.
void addSlotAlerts(const AlertSight &sight, std::vector<Alert> &found);
void addProtectionAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Withheld slots, and subscriptions that fail or can lose rows.
void addLogicalAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Sequences near their limit, MD5 passwords, settings that endanger data.
void addDatabaseAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Why the repository cannot restore to the present.
void addRestoreAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Restore tests that failed, were skipped or are overdue.
void addRestoreTestAlerts(const AlertSight &sight, std::vector<Alert> &found);
void addRestoreTimeAlert(const AlertSight &sight, std::vector<Alert> &found);
void addSettings(const AlertSight &sight, std::vector<Alert> &found); ///< what PostgreSQL goes by
/// PostgreSQL or Patroni would not start. Replaces the advice of the alerts in `found` that this causes, and any advice to restart.
void addStartFailures(const AlertSight &sight, std::vector<Alert> &found);
/// Another service would not start.
void addUnitFaults(const AlertSight &sight, std::vector<Alert> &found);
/// Members that differ from the leader.
void addMemberDifferences(const AlertSight &sight, std::vector<Alert> &found);
/// Programs that are older than what is installed, or than those of other hosts.
void addVersions(const AlertSight &sight, std::vector<Alert> &found);
/// Servers of somebody else on the cluster's port, services that do not start with their host.
void addServers(const AlertSight &sight, std::vector<Alert> &found);
/// Members whose Patroni requires a watchdog and cannot use one.
void addWatchdogs(const AlertSight &sight, std::vector<Alert> &found);
[[nodiscard]] bool noCandidateHasWatchdog(const ClusterStatus &status);
[[nodiscard]] Advice watchdogRemedy(const ClusterStatus &status);
void addBalancers(const AlertSight &sight, std::vector<Alert> &found);
void addPoolerAlerts(const AlertSight &sight, std::vector<Alert> &found);
void addVirtualIpAlerts(const AlertSight &sight, std::vector<Alert> &found);
/// Hosts are polled at different times, so an address that moves can appear on both load balancers or on none. A new alert about that
/// has the level Unknown until every load balancer was polled again.
void confirmVirtualIpAlert(Alert &alert, const AlertInput &input);
void addBackupAlerts(const AlertSight &sight, std::vector<Alert> &found); ///< WAL that is not archived, too
/// Adds the alerts of one repository. If the project has two, each alert names it.
void addForRepository(const Project &project, int number, const std::vector<Alert> &own, std::vector<Alert> &found);
void addConnections(const AlertSight &sight,
                    std::vector<Alert> &found); ///< does a client get in, and for how much longer?
void addBackupHostAlerts(const AlertInput &input, std::vector<Alert> &found);
void addDisks(const AlertSight &sight, std::vector<Alert> &found);
void addHostAlerts(const AlertSight &sight, std::vector<Alert> &found); ///< clocks, certificates, hosts not reached
/// Replaces the alerts in `found` about hosts that are out of service, joining or leaving.
void addAbsences(const AlertInput &input, std::vector<Alert> &found);
/// Adds the running or unfinished operation, and replaces the advice of the alerts in `found` that it can cause.
void addOperation(const AlertInput &input, std::vector<Alert> &found);
/// Adds the alerts about the two sites, and removes those in `found` that do not fit this site's role.
void addSiteAlerts(const AlertSight &sight, std::vector<Alert> &found);
void addMigration(const AlertInput &input, std::vector<Alert> &found);
/// A pause that goes on for long becomes a problem.
void judgePause(Alert &alert, const QDateTime &now, const AlertLimits &limits);

} // namespace howdah
