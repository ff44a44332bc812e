#pragma once

#include "core/cluster/status/cluster_status.h"

#include "core/base/error.h"

namespace howdah {

enum class AlertLevel {
    Problem, ///< the service is interrupted, or data is in danger
    Warning, ///< the next mishap would be one too many
    Unknown, ///< cannot be seen
    Notice   ///< so ordered; worth remembering
};

enum class AlertKind {
    NobodyReached,
    HostNotReached,
    Network,
    NotDeployed,
    Decommissioned,
    OperationRunning,
    OperationInterrupted,
    Migration,
    OutOfService,
    HostJoining,
    HostLeaving,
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
    CommitsLost,
    TransactionNumbers,
    PreparedTransaction,
    IdleTransaction,
    LockWait,
    SessionsBlocked,
    StatementsFailing,
    XminHorizon,
    SequenceLimit,
    Md5Password,
    UnsafeSetting,
    CheckIncomplete,
    PendingRestart,
    Setting,
    ConfigFile,
    StartFails,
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
    SecurityUpdate,
    Archiving,
    BackupMissing,
    BackupOverdue,
    BackupTimer,
    BackupFallback,
    RestoreTime,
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
    BackupSpace,
    BackupVersion,
    ClockSkew,
    CertificateEnds,
    CertificateUnrevoked,
    Paused,
    Balancer,
    OutOfRotation,
    NoReaders,
    PoolerDown,
    PoolerWaiting,
    PoolerPaused,
    PoolerClients,
    VirtualIpMissing,
    VirtualIpDuplicate,
    KeepalivedDown,
    CommitsStalled,
    MemberStalled,
    DiskFailed,
    PromotionStalled,
    MemberFenced,
    MemberCheck,
    WalBacklog,
    WalCommand,
    LoginFails,
    SlotMissing,
    NoSynchronousStandby,
    BackupFailed,
    DatabaseMissing,
    ConsumerDisconnected,
    ScheduledSwitchover,
    SiteTwoWriters,
    SiteUnconfirmed,
    SiteDetached,
    SiteSwitch,
    SiteDisconnected,
    SiteApi,
    SiteOutdated,
    SiteLag
};

/// What has failed.
enum class FailedPart {
    Unknown,
    Host,
    Network,
    Disk,
    Etcd,
    Patroni,
    Postgres,
    Haproxy,
    Pooler,
    Keepalived,
    Repository
};

/// For a state that usually ends by itself.
struct Patience {
    int seconds = 0;
    QString sentence{}; ///< the advice until then; %1 is the time at which it ends
    QDateTime began{};  ///< as the facts suggest; used if the start of the alert was not observed
    bool operator==(const Patience &) const = default;
};

struct Alert {
    AlertKind kind = AlertKind::NoLeader;
    AlertLevel level = AlertLevel::Warning;
    QString subject;         ///< host, disk, file; "" = the cluster. With the kind it says which alert this is
    QString host;            ///< whom it is about; "" = the cluster
    QString what;            ///< one sentence with the figures
    QString cause;           ///< as far as it is known; may be empty
    Advice next;             ///< what to do: one sentence, and at most one task (withCommand())
    QDateTime since;         ///< UTC
    bool orEarlier = false;  ///< it was so already when the cluster was looked at first
    bool isExpected = false; ///< an operation of Howdah can cause it, so `next` suggests no repair
    bool isBrief = false;    ///< an expected outage that has not yet lasted longer than a switchover may
    bool isDeferred = false; ///< its remedy is unsafe until another condition is resolved, so it has no action
    std::optional<FailedPart> component{}; ///< absent: that of its kind
    std::optional<QStringList> failed{};   ///< the hosts of that component; absent: `host`
    QStringList dependsOn{};               ///< hosts besides `host` whose failure would explain it
    bool hasOwnCause = false;              ///< it needs its own action, so it is never shown as a consequence
    Patience patience{};
    bool isWaiting = false; ///< `next` is the sentence of `patience`, so it has no action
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
[[nodiscard]] std::vector<Alert> alertsOf(const AlertInput &input, const std::vector<Alert> *before = nullptr);

/// Does the cluster serve as it should, without a problem of any kind?
[[nodiscard]] bool isHealthy(const ClusterStatus &status, const std::vector<Alert> &alerts);

[[nodiscard]] QJsonArray toJson(const std::vector<Alert> &alerts);

} // namespace howdah
