#pragma once

#include "core/cluster/status/balancer_status.h"
#include "core/cluster/status/etcd_status.h"
#include "core/cluster/status/host_absence.h"
#include "core/cluster/status/logical_replication.h"
#include "core/cluster/status/pending_setting.h"
#include "core/cluster/status/service_status.h"
#include "core/cluster/status/site_status.h"
#include "core/facts/facts.h"
#include "core/facts/member/member_role.h"
#include "core/facts/member/member_state.h"
#include "core/project/project.h"

#include <QDateTime>
#include <QJsonObject>

#include <vector>

namespace howdah {

/// One member as it stands, compared with the project: a member that Patroni does not list is missing, not gone.
struct MemberStatus {
    QString name;
    QString address;
    MemberRole role = MemberRole::Missing;
    MemberState state; ///< "missing" when nobody lists it; "unknown" when neither it nor a list was read
    int timeline = 0;
    std::optional<qint64>
        lag; ///< bytes behind the leader, as old as Patroni's loop; absent for the leader and when unknown
    bool pendingRestart = false;
    bool noFailover = false;    ///< tagged nofailover: never elected
    bool noLoadBalance = false; ///< tagged noloadbalance: gets no readers
    QDateTime restartsAt{};     ///< a scheduled restart; invalid = none
    /// What the leader itself sees of it at this moment, in pg_stat_replication.
    std::optional<qint64> receiveBehind{}; ///< bytes that it has not made durable
    std::optional<qint64> replayBehind{};  ///< bytes that it has not replayed
    /// Bytes that its WAL ends beyond the leader's, which it cannot have from there; then it is not behind, whatever Patroni says.
    std::optional<qint64> ahead{};
    /// It says that it streams, and no server has a connection of it: what it tells of its lag is old.
    bool cutOff = false;
    /// Its PostgreSQL takes writes although another member leads: what is written there is lost when it follows again.
    bool takesWrites = false;
    std::optional<qint64> replayDelay{}; ///< milliseconds
    std::optional<int> sessions{};       ///< of clients
    std::optional<int> maxSessions{};    ///< that clients may have; what is reserved for superusers is not among them
    std::optional<LoginFault> loginFault{}; ///< why a new connection came to nothing
    std::vector<PendingSetting> pending{};  ///< why it waits for a restart; empty before Patroni 4.0
    QDateTime started{};                    ///< PostgreSQL, UTC; invalid = not told
    QString patroni{};                      ///< its version, "4.0.7"; "" = not told
    /// How it differs from the leader, in ways that matter after a promotion.
    std::vector<MemberDifference> differences{};
    /// The leader's unlogged tables that are not empty; absent if they could not be read.
    std::optional<QStringList> unloggedTables{};
    /// False: Patroni lists it, but the project does not. Its host is never queried, so only Patroni's list entry is known.
    bool inProject = true;
    /// Its own Patroni answered. If not, role and state are the last that it wrote to etcd, up to ttl ago.
    bool patroniAnswers = true;
    /// Patroni requires a watchdog and cannot use one, so the member cannot become the leader.
    bool watchdogFailed = false;
    /// Logical replication slots that are on it alone: Patroni takes only those along that its configuration names.
    QStringList ownSlots{};
    QString systemIdentifier{};             ///< of its data; "" = not told
    QString dataDirectory{};                ///< its data directory; "" = there is none that can be read
    std::optional<qint64> freeBesideData{}; ///< bytes that are free beside its data
    std::optional<qint64> diskUsed{};       ///< bytes, on the filesystems of its data, whatever they belong to
    bool slotLost = false;                  ///< its replication slot on the leader is invalidated
    QString otherRole{};                    ///< Patroni's term for MemberRole::Other
    bool isStalled = false;                 ///< its member check reports a fault, or has fenced it
    bool awaitsArchive = false;             ///< it lacks WAL of the lost leader, and cannot read the repository
    bool isWritable = false;                ///< its server reports that it is not in recovery
    bool noSync = false;                    ///< tagged nosync: no commit waits for it
    QString noReaders{};                    ///< see MemberReport::noReaders
    bool isRoleUnread = false;              ///< its server is listening, but answers neither Patroni nor Howdah

    [[nodiscard]] bool isListed() const { return role != MemberRole::Missing; }
    /// For output only; empty if the member is not listed.
    [[nodiscard]] QString roleName() const { return role == MemberRole::Other ? otherRole : howdah::name(role); }
    /// The newest figure that there is of how far it is behind: the leader's own, else Patroni's.
    [[nodiscard]] std::optional<qint64> behind() const { return replayBehind ? replayBehind : lag; }
    [[nodiscard]] bool isFull() const { return sessions && maxSessions && *sessions >= *maxSessions; }
    /// Does a client that comes now get in? By a login of our own; absent = nobody knows.
    [[nodiscard]] std::optional<bool> takesClients() const;
};

/// Patroni's link to etcd, as its members tell of it.
struct StoreLink {
    bool silent = false;   ///< members answer, and none of them can read the store
    QDateTime seen;        ///< when one of them read it last, UTC; invalid = not told
    bool failsafe = false; ///< the leader goes on because every member it knows agrees: failsafe mode
};

/// A switchover that Patroni was asked for and has not begun.
struct ScheduledSwitchover {
    QDateTime at;
    QString from;
    QString to; ///< "" = Patroni chooses
};

struct RestorePoint {
    QString name;
    QDateTime time;
};

struct BackupStatus {
    QString label;             ///< "20261122-010000F"
    QString type;              ///< full, diff, incr
    qint64 stopped = 0;        ///< seconds since the epoch
    qint64 databaseSize = 0;   ///< bytes
    qint64 repositorySize = 0; ///< bytes in the repository
    qint64 started = 0;        ///< seconds since the epoch
    QString walFrom{};         ///< first and last WAL file that it needs to be consistent
    QString walTo{};
    bool failed = false;                ///< pgBackRest found page checksums that are wrong
    QString endLsn{};                   ///< where it becomes consistent; older versions of pgBackRest do not report it
    int repository = 1;                 ///< 1 or 2; a label is unique only within its repository
    int version = 0;                    ///< PostgreSQL's major version; 0 = not reported
    QString replica{};                  ///< whose files were read; "" = the leader's
    QString fallback{};                 ///< why no replica was used, although the project asked for one
    std::vector<RestorePoint> points{}; ///< created while this was the newest full backup
};

struct RepositoryStatus {
    int number = 1;
    bool read = false;      ///< without that, ClusterStatus::backups says nothing about this repository
    QString fault{};        ///< why pgBackRest cannot read it; "" = it can, or it was not queried
    QString archivedFrom{}; ///< oldest and newest archived WAL
    QString archivedTo{};
};

/// The file system of a repository on a backup host.
struct BackupDisk {
    int repository = 1;
    QString host;
    QString mount;
    qint64 size = 0; ///< bytes
    qint64 available = 0;
    qint64 needed = 0;             ///< how much the repository will grow before backups expire
    std::optional<int> daysLeft{}; ///< if that does not fit, and the growth is known
};

enum class RestoreTestResult { Passed, Failed, Skipped };

/// What a restore test has measured. The WAL's figures can be those of an earlier test that had more.
struct RestoreRates {
    qint64 fileBytes = 0;
    double fileSeconds = 0;
    qint64 walBytes = 0;
    double walSeconds = 0;
    double otherSeconds = 0;
    qint64 segmentBytes = qint64{16} << 20;
};

/// One finished restore test, as a member recorded it.
struct RestoreTestRun {
    RestoreTestResult result = RestoreTestResult::Failed;
    QString host;
    QDateTime finished;          ///< UTC
    qint64 seconds = 0;          ///< its duration
    QString backup;              ///< its label; "" = none was read
    QDateTime recoveredTo;       ///< the last replayed commit; invalid = none after the backup
    QStringList checks;          ///< those that passed: "restore", "amcheck", "checksums", "sql", "repository"
    QString reason;              ///< a code for why it did not pass
    QString detail;              ///< one line from the host
    QStringList omitted{};       ///< what the time limit has ended or left out: "replay", "amcheck", "checksums"
    qint64 checkedRelations = 0; ///< by a pg_amcheck that was ended
    qint64 relations = 0;
    std::optional<RestoreRates> rates{};
};

/// The restore tests of one repository, over all members that answered.
struct RestoreTestStatus {
    int repository = 1;
    std::optional<RestoreTestRun> last;
    std::optional<RestoreTestRun> lastPassed;
    QDateTime scheduledSince; ///< when the timer was first installed, UTC; invalid = unknown
};

/// A certificate on a host.
struct CertificateStatus {
    QString host;
    QString file;
    QDateTime until;         ///< UTC
    bool renewalDue = false; ///< the next deployment makes a new one
    bool isOwn = false;      ///< with which the host speaks to the others; Howdah renews it
    bool isCompany = false;  ///< from the company's CA
};

struct ClusterStatus {
    QString cluster;
    QString patroniUnit;
    int postgresPort = 0;
    QString leader; ///< holds the leader lock, even if it is unreachable or not in the project; "" = none
    bool paused = false;
    bool failsafeMode = false; ///< a leader may go on without etcd's quorum, as long as every member confirms it
    PatroniSettings patroni;   ///< what it runs with, or, while nobody tells, the project's
    std::optional<ScheduledSwitchover> scheduled;
    std::vector<MemberStatus> members;
    int etcdVoters = 0;
    int etcdHealthy = 0;
    EtcdStatus etcd;
    StoreLink store;
    std::vector<BalancerStatus> balancers;
    std::vector<BackupStatus> backups; ///< of both repositories, oldest first
    // These four describe repository 1; see repository().
    QString repositoryFault;     ///< why pgBackRest cannot read it; "" = it can, or was not asked
    bool repositoryRead = false; ///< without that, `backups` says nothing of what there is
    QString archivedFrom;        ///< oldest and newest archived WAL
    QString archivedTo;
    std::vector<CertificateStatus> certificates; ///< of those that were looked at; which ends first stands first
    QStringList unreachable;                     ///< hosts that did not answer

    std::vector<RestoreTestStatus> restoreTests{};      ///< one for each repository; empty = the records were not read
    std::optional<RepositoryStatus> secondRepository{}; ///< absent if the project has none
    /// From before a major upgrade or its rollback. They are not in `backups`, because they cannot replace the cluster's data.
    std::vector<BackupStatus> earlierBackups{};
    LogicalReplication logical{};
    std::vector<ServiceStatus> services{};
    std::optional<SiteStatus> site{}; ///< absent without another site
    /// All unlogged tables, as a replica or a standby leader lists them. They do not know which have rows.
    QStringList unloggedOnReplicas{};
    QStringList localCommits{};               ///< see localCommitScopes()
    std::optional<QStringList> accessRules{}; ///< pg_hba of Patroni's dynamic configuration; absent if it was not read
    /// No current member list was read, and a member did not answer. An empty `leader` then does not mean that there is none.
    bool isListUnread = false;
    bool hasForeignHttps = false; ///< Patroni's API uses TLS with certificates that are not Howdah's
    /// Read from etcd while there is no leader. Otherwise, the roles of the members show it.
    std::optional<SyncState> sync{};
    /// The lag that raises an alert: maximum_lag_on_failover, or the project's value while that has no limit.
    qint64 lagLimit = PatroniSettings().maximumLagOnFailover;
    std::vector<HostAbsence> absences{};
    std::vector<BackupDisk> backupDisks{};

    /// Null for a host that is expected to serve.
    [[nodiscard]] const HostAbsence *absenceOf(const QString &host) const;
    /// Whether the host does not serve, by intention. Its faults then do not count.
    [[nodiscard]] bool isExcused(const QString &host) const;
    [[nodiscard]] bool isOutOfService(const QString &host) const;
    [[nodiscard]] bool isLeaderUnknown() const { return leader.isEmpty() && isListUnread; }

    [[nodiscard]] RepositoryStatus repository(int number) const
    {
        return number == 2 ? secondRepository.value_or(RepositoryStatus{2})
                           : RepositoryStatus{1, repositoryRead, repositoryFault, archivedFrom, archivedTo};
    }
    /// This status as if that repository were the only one: `backups` and the four fields after it describe it.
    [[nodiscard]] ClusterStatus withOnlyRepository(int number) const;

    /// A leader, every member running and taking clients, none ahead, cut off or writing beside it, every voter healthy, every host answered. Alerts may
    /// tell more: see isHealthy() in alerts.h. Excused hosts are left out.
    [[nodiscard]] bool isHealthy() const;
};

/// Pure. `facts` may lack hosts.
[[nodiscard]] ClusterStatus clusterStatus(const Project &project, const ClusterFacts &facts);

[[nodiscard]] QJsonObject toJson(const ClusterStatus &status);

} // namespace howdah
