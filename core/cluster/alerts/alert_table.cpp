#include "core/cluster/alerts/alert_table.h"

#include <algorithm>

namespace howdah {

const std::vector<AlertDefinition> &alertDefinitions()
{
    using enum AlertAction;
    using enum AlertSilence;
    constexpr auto maintenance = "This is planned maintenance, and the cluster works meanwhile.";
    static const std::vector<AlertDefinition> definitions{
        {AlertKind::NobodyReached, "nobody-reached", None, Never, "It concerns the connection of your computer."},
        {AlertKind::HostNotReached, "host-not-reached", None, InAllOperations},
        {AlertKind::NotDeployed, "not-deployed", Review, Never, "There is nothing to monitor yet."},
        {AlertKind::Decommissioned, "decommissioned", None, Never, "There is nothing left to monitor."},
        {AlertKind::OperationRunning, "operation-running", None, Never, "An operation creates a silence instead."},
        {AlertKind::OperationInterrupted, "operation-interrupted", ResumeOperation, Never,
         "If it has left a service down, the alerts of that service fire."},
        {AlertKind::Migration, "migration", None, Never, "If its replication stops, `subscription-failing` fires."},
        {AlertKind::SiteTwoWriters, "site-two-writers"},
        {AlertKind::SiteUnconfirmed, "site-unconfirmed"},
        {AlertKind::SiteDetached, "site-detached"},
        {AlertKind::SiteSwitch, "site-switch", None, InClusterOperations},
        {AlertKind::SiteDisconnected, "site-disconnected", None, InClusterOperations},
        {AlertKind::SiteApi, "site-api", None, InClusterOperations},
        {AlertKind::SiteOutdated, "site-outdated"},
        {AlertKind::SiteLag, "site-lag", None, InClusterOperations},
        {AlertKind::NoLeader, "no-leader", Failover, InClusterOperations},
        {AlertKind::QuorumLost, "quorum-lost", None, InClusterOperations},
        {AlertKind::QuorumWeak, "quorum-weak", None, InClusterOperations},
        {AlertKind::EtcdAlarm, "etcd-alarm", Logs},
        {AlertKind::EtcdSize, "etcd-size"},
        {AlertKind::StoreSilent, "etcd-silent", None, InAllOperations},
        {AlertKind::NotInProject, "not-in-project", None, Never,
         "Prometheus knows only the members of the project. If the other one is the leader, `no-leader` fires."},
        {AlertKind::MemberMissing, "member-missing", Logs, InAllOperations},
        {AlertKind::MemberState, "member-state", Logs, InAllOperations},
        {AlertKind::Lag, "lag", Logs, InAllOperations},
        {AlertKind::Timeline, "timeline", Reinitialize, InAllOperations},
        {AlertKind::Ahead, "ahead", Reinitialize},
        {AlertKind::SecondWriter, "second-writer", Logs},
        {AlertKind::LeftSlot, "left-slot"},
        {AlertKind::SlotLost, "slot-lost"},
        {AlertKind::SlotRetention, "slot-retention"},
        {AlertKind::SlotWithheld, "slot-withheld", ReleaseSlot},
        {AlertKind::SubscriptionFailing, "subscription-failing", Logs},
        {AlertKind::SubscriptionUnsafe, "subscription-unsafe"},
        {AlertKind::CollationVersion, "collation-version"},
        {AlertKind::ReplayPaused, "replay-paused"},
        {AlertKind::DamagedData, "damaged-data", Logs},
        {AlertKind::TransactionNumbers, "transaction-numbers"},
        {AlertKind::PreparedTransaction, "prepared-transaction"},
        {AlertKind::IdleTransaction, "idle-transaction"},
        {AlertKind::LockWait, "lock-wait"},
        {AlertKind::XminHorizon, "xmin-horizon"},
        {AlertKind::SequenceLimit, "sequence-limit"},
        {AlertKind::Md5Password, "md5-password"},
        {AlertKind::UnsafeSetting, "unsafe-setting"},
        {AlertKind::CheckIncomplete, "check-incomplete"},
        {AlertKind::PendingRestart, "pending-restart", RollingRestart},
        {AlertKind::Setting, "setting"},
        {AlertKind::ConfigFile, "config-file"},
        {AlertKind::StartFails, "would-not-start"},
        {AlertKind::MemberDiffers, "member-differs"},
        {AlertKind::NoConnections, "no-connections", Logs, InAllOperations},
        {AlertKind::ConnectionsUsed, "connections-used"},
        {AlertKind::PortTaken, "port-taken", Logs, Never,
         "If it keeps PostgreSQL from starting, `member-state` fires."},
        {AlertKind::NotAtBoot, "not-at-boot"},
        {AlertKind::Watchdog, "watchdog"},
        {AlertKind::OutdatedPostgres, "outdated-postgres", Restart, Never, maintenance},
        {AlertKind::OutdatedPatroni, "outdated-patroni", None, Never, maintenance},
        {AlertKind::OutdatedCode, "outdated-code", None, Never, maintenance},
        {AlertKind::MixedVersions, "mixed-versions", None, Never, maintenance},
        {AlertKind::Archiving, "archiving", Logs},
        {AlertKind::BackupMissing, "backup-missing", Backup},
        {AlertKind::BackupOverdue, "backup-overdue", Backup},
        {AlertKind::BackupTimer, "backup-timer", None, Never,
         "If a backup or a test is missed, `backup-overdue` or `restore-test-overdue` fires."},
        {AlertKind::BackupFallback, "backup-fallback", None, Never, "The backup itself is complete."},
        {AlertKind::RestoreTime, "restore-time", Backup},
        {AlertKind::RestoreTestFailed, "restore-test-failed", TestRestore},
        {AlertKind::RestoreTestSkipped, "restore-test-skipped", TestRestore},
        {AlertKind::RestoreTestOverdue, "restore-test-overdue", TestRestore},
        {AlertKind::RepositoryUnreadable, "repository-unreadable"},
        {AlertKind::BackupDamaged, "backup-damaged"},
        {AlertKind::BackupIncomplete, "backup-incomplete", Backup},
        {AlertKind::ArchiveGap, "archive-gap", Backup},
        {AlertKind::ArchiveTimeline, "archive-timeline"},
        {AlertKind::DiskFilling, "disk-filling", KeptCopies},
        {AlertKind::RestoreSpace, "restore-space", None, Never,
         "If no member has space for a restore, `restore-test-skipped` fires."},
        {AlertKind::ClockSkew, "clock-skew"},
        {AlertKind::CertificateEnds, "certificate-ends"},
        {AlertKind::Paused, "paused", Resume, InAllOperations},
        {AlertKind::Balancer, "balancer", Logs, InAllOperations},
        {AlertKind::OutOfRotation, "out-of-rotation", Logs, InAllOperations},
        {AlertKind::PoolerDown, "pooler-down", Logs, InAllOperations},
        {AlertKind::PoolerWaiting, "pooler-waiting", Activity, InAllOperations},
        {AlertKind::PoolerPaused, "pooler-paused", Logs},
        {AlertKind::PoolerClients, "pooler-clients"},
        {AlertKind::VirtualIpMissing, "virtual-ip-missing", Logs, InAllOperations},
        {AlertKind::VirtualIpDuplicate, "virtual-ip-duplicate", Logs},
        {AlertKind::KeepalivedDown, "keepalived-down", Logs, InAllOperations},
        {AlertKind::CommitsStalled, "commits-stalled", Logs},
        {AlertKind::MemberStalled, "member-stalled", Logs},
        {AlertKind::DiskFailed, "disk-failed", Logs, Never,
         "`member-stalled` or `commits-stalled` fires with the cause `disk`."},
        {AlertKind::PromotionStalled, "promotion-stalled", Logs, InAllOperations},
        {AlertKind::MemberFenced, "member-fenced", Logs},
        {AlertKind::MemberCheck, "member-check", None, Never, "If the check has stopped, `metrics-missing` fires."},
        {AlertKind::WalBacklog, "wal-backlog"},
        {AlertKind::WalCommand, "wal-command"},
        {AlertKind::LoginFails, "login-fails", Review},
        {AlertKind::SlotMissing, "slot-missing", Logs, InAllOperations},
        {AlertKind::BackupFailed, "backup-failed"},
        {AlertKind::DatabaseMissing, "database-missing", None, Never,
         "It compares the cluster with your copy of the project."},
        {AlertKind::ConsumerDisconnected, "consumer-disconnected", None, Never,
         "If the consumer stays away, `slot-retention` fires."},
        {AlertKind::ScheduledSwitchover, "scheduled-switchover", CancelSwitchover, Never, "It is only a reminder."},
        {std::nullopt, "failover", None, InAllOperations},
        {std::nullopt, "replicas-missing", None, InAllOperations},
        {std::nullopt, "no-synchronous-standby", None, InClusterOperations},
        {std::nullopt, "etcd-slow"},
        {std::nullopt, "disk-full-soon"},
        {std::nullopt, "disk-read-only"},
        {std::nullopt, "metrics-missing", None, InAllOperations},
        {std::nullopt, "notifications-failing"},
        {std::nullopt, "heartbeat"},
    };
    return definitions;
}

const AlertDefinition &definitionOf(AlertKind kind)
{
    const auto found = std::ranges::find(alertDefinitions(), std::optional(kind), &AlertDefinition::kind);
    return found == alertDefinitions().end() ? alertDefinitions().front()
                                             : *found; // a test requires a row for each kind
}

QString name(AlertKind kind)
{
    return QLatin1String(definitionOf(kind).name);
}

} // namespace howdah
