#pragma once

#include "core/cluster/status/cluster_status.h"

#include "core/base/error.h"

namespace howdah {

/// From when on something is worth a DBA's attention. The one place for these figures; lag has its own in the project
/// (maximum_lag_on_failover), as Patroni itself acts on that.
struct AlertLimits {
    double diskWarning = 0.90; ///< of a filesystem's bytes, or of the files that it has room for
    double diskProblem = 0.97;
    qint64 roomWarning = 1LL << 30;   ///< bytes: a small disk that is more than half full is close to its end sooner
    qint64 roomProblem = 128LL << 20; ///< etcd takes 64 MiB at a time
    double connectionsWarning = 0.90; ///< of those that clients may have
    qint64 archivingLate = 2LL * 60;  ///< seconds that a WAL file waits to be archived
    qint64 clockWarning = 500;        ///< milliseconds between a host and this computer
    qint64 clockProblem = 5000;
    qint64 pausedLong = 30LL * 60;            ///< seconds
    qint64 backupSlack = 12LL * 3600;         ///< seconds after a backup was due
    qint64 certificateWarning = 30LL * 86400; ///< seconds to its end
    qint64 certificateProblem = 7LL * 86400;
    qint64 etcdSize = 1536LL * 1024 * 1024; ///< bytes; etcd stops writing at 2 GiB unless told otherwise
    qint64 longTransaction = 10LL * 60;     ///< seconds: a likely cause of lag; a warning if the session is idle
    /// Transactions since a database's oldest row that is not frozen. autovacuum begins at 200 million, and leaves all else aside at 1,600
    /// million; at some 2,144 million PostgreSQL takes no more writes.
    qint64 agedWarning = 1'000'000'000;
    qint64 agedProblem = 1'600'000'000;
    qint64 horizonAge = 50'000'000;   ///< transactions
    qint64 preparedLong = 60;         ///< seconds
    qint64 lockWaitLong = 5LL * 60;   ///< seconds
    qint64 slotRetention = 1LL << 30; ///< bytes of WAL that an inactive slot retains
    double sequenceWarning = 0.85;    ///< of a sequence's range
    double sequenceProblem = 0.95;
    qint64 poolerWaitLong = 15;   ///< seconds that a client waits for a server connection
    qint64 poolerPausedLong = 60; ///< seconds
    double poolerClients = 0.90;  ///< of max_client_conn
};

enum class AlertLevel {
    Problem, ///< the service is interrupted, or data is in danger
    Warning, ///< the next mishap would be one too many
    Unknown, ///< cannot be seen
    Notice   ///< so ordered; worth remembering
};

enum class AlertKind {
    NobodyReached,
    HostNotReached,
    NotDeployed,
    NoLeader,
    QuorumLost,
    QuorumWeak,
    EtcdAlarm,
    EtcdSize,
    StoreSilent,
    NotInProject,
    MemberMissing,
    MemberState,
    Lag,
    Timeline,
    Ahead,
    SecondWriter,
    LeftSlot,
    SlotLost,
    SlotRetention,
    SlotWithheld,
    SubscriptionFailing,
    SubscriptionUnsafe,
    CollationVersion,
    ReplayPaused,
    DamagedData,
    TransactionNumbers,
    PreparedTransaction,
    IdleTransaction,
    LockWait,
    XminHorizon,
    SequenceLimit,
    Md5Password,
    UnsafeSetting,
    CheckIncomplete,
    PendingRestart,
    Setting,
    ConfigFile,
    MemberDiffers,
    NoConnections,
    ConnectionsUsed,
    PortTaken,
    NotAtBoot,
    Watchdog,
    OutdatedPostgres,
    OutdatedPatroni,
    OutdatedCode,
    MixedVersions,
    Archiving,
    BackupMissing,
    BackupOverdue,
    BackupTimer,
    BackupDamaged,
    BackupIncomplete,
    ArchiveGap,
    ArchiveTimeline,
    RestoreTestFailed,
    RestoreTestSkipped,
    RestoreTestOverdue,
    RepositoryUnreadable,
    DiskFilling,
    RestoreSpace,
    ClockSkew,
    CertificateEnds,
    Paused,
    Balancer,
    OutOfRotation,
    PoolerDown,
    PoolerWaiting,
    PoolerPaused,
    PoolerClients,
    VirtualIpMissing,
    VirtualIpDuplicate,
    KeepalivedDown,
    CommitsStalled,
    MemberStalled,
    PromotionStalled,
    MemberFenced,
    MemberCheck,
    WalBacklog,
    ConsumerDisconnected,
    ScheduledSwitchover
};

struct Alert {
    AlertKind kind = AlertKind::NoLeader;
    AlertLevel level = AlertLevel::Warning;
    QString subject;        ///< host, disk, file; "" = the cluster. With the kind it says which alert this is
    QString host;           ///< whom it is about; "" = the cluster
    QString what;           ///< one sentence with the figures
    QString cause;          ///< as far as it is known; may be empty
    QString next;           ///< what to do
    QDateTime since;        ///< UTC
    bool orEarlier = false; ///< it was so already when the cluster was looked at first
    bool operator==(const Alert &) const = default;
};

/// The same trouble as that one, whatever its figures are now?
[[nodiscard]] bool isSame(const Alert &a, const Alert &b);

[[nodiscard]] QString name(AlertKind kind);   ///< as in JSON: "no-leader"
[[nodiscard]] QString name(AlertLevel level); ///< "problem"

struct AlertInput {
    const Project &project;
    const ClusterStatus &status;
    const ClusterFacts &facts;            ///< of the hosts that answer
    const QMap<QString, Error> &failures; ///< why others do not; a host in neither was not asked yet
    QDateTime now;                        ///< UTC
    QDateTime leaderSeen{};               ///< when somebody was last seen leading, UTC; invalid = not known
};

/// Everything worth telling, worst first. What goes on from the look before keeps the time since when; null: this is the first look. Pure.
[[nodiscard]] std::vector<Alert> alertsOf(const AlertInput &input, const std::vector<Alert> *before = nullptr,
                                          const AlertLimits &limits = {});

/// Does the cluster serve as it should, without a problem of any kind?
[[nodiscard]] bool isHealthy(const ClusterStatus &status, const std::vector<Alert> &alerts);

[[nodiscard]] QJsonArray toJson(const std::vector<Alert> &alerts);

} // namespace howdah
