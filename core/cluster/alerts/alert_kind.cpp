#include "core/cluster/alerts/alerts.h"

namespace howdah {

QString name(AlertKind kind)
{
    switch (kind) {
    case AlertKind::NobodyReached: return QStringLiteral("nobody-reached");
    case AlertKind::HostNotReached: return QStringLiteral("host-not-reached");
    case AlertKind::NotDeployed: return QStringLiteral("not-deployed");
    case AlertKind::NoLeader: return QStringLiteral("no-leader");
    case AlertKind::QuorumLost: return QStringLiteral("quorum-lost");
    case AlertKind::QuorumWeak: return QStringLiteral("quorum-weak");
    case AlertKind::EtcdAlarm: return QStringLiteral("etcd-alarm");
    case AlertKind::EtcdSize: return QStringLiteral("etcd-size");
    case AlertKind::StoreSilent: return QStringLiteral("etcd-silent");
    case AlertKind::NotInProject: return QStringLiteral("not-in-project");
    case AlertKind::MemberMissing: return QStringLiteral("member-missing");
    case AlertKind::MemberState: return QStringLiteral("member-state");
    case AlertKind::Lag: return QStringLiteral("lag");
    case AlertKind::Timeline: return QStringLiteral("timeline");
    case AlertKind::Ahead: return QStringLiteral("ahead");
    case AlertKind::SecondWriter: return QStringLiteral("second-writer");
    case AlertKind::LeftSlot: return QStringLiteral("left-slot");
    case AlertKind::SlotLost: return QStringLiteral("slot-lost");
    case AlertKind::SlotRetention: return QStringLiteral("slot-retention");
    case AlertKind::SlotWithheld: return QStringLiteral("slot-withheld");
    case AlertKind::SubscriptionFailing: return QStringLiteral("subscription-failing");
    case AlertKind::SubscriptionUnsafe: return QStringLiteral("subscription-unsafe");
    case AlertKind::CollationVersion: return QStringLiteral("collation-version");
    case AlertKind::ReplayPaused: return QStringLiteral("replay-paused");
    case AlertKind::DamagedData: return QStringLiteral("damaged-data");
    case AlertKind::TransactionNumbers: return QStringLiteral("transaction-numbers");
    case AlertKind::PreparedTransaction: return QStringLiteral("prepared-transaction");
    case AlertKind::IdleTransaction: return QStringLiteral("idle-transaction");
    case AlertKind::LockWait: return QStringLiteral("lock-wait");
    case AlertKind::XminHorizon: return QStringLiteral("xmin-horizon");
    case AlertKind::SequenceLimit: return QStringLiteral("sequence-limit");
    case AlertKind::Md5Password: return QStringLiteral("md5-password");
    case AlertKind::UnsafeSetting: return QStringLiteral("unsafe-setting");
    case AlertKind::CheckIncomplete: return QStringLiteral("check-incomplete");
    case AlertKind::PendingRestart: return QStringLiteral("pending-restart");
    case AlertKind::Setting: return QStringLiteral("setting");
    case AlertKind::ConfigFile: return QStringLiteral("config-file");
    case AlertKind::MemberDiffers: return QStringLiteral("member-differs");
    case AlertKind::NoConnections: return QStringLiteral("no-connections");
    case AlertKind::ConnectionsUsed: return QStringLiteral("connections-used");
    case AlertKind::PortTaken: return QStringLiteral("port-taken");
    case AlertKind::NotAtBoot: return QStringLiteral("not-at-boot");
    case AlertKind::Watchdog: return QStringLiteral("watchdog");
    case AlertKind::OutdatedPostgres: return QStringLiteral("outdated-postgres");
    case AlertKind::OutdatedPatroni: return QStringLiteral("outdated-patroni");
    case AlertKind::OutdatedCode: return QStringLiteral("outdated-code");
    case AlertKind::MixedVersions: return QStringLiteral("mixed-versions");
    case AlertKind::Archiving: return QStringLiteral("archiving");
    case AlertKind::BackupMissing: return QStringLiteral("backup-missing");
    case AlertKind::BackupOverdue: return QStringLiteral("backup-overdue");
    case AlertKind::BackupTimer: return QStringLiteral("backup-timer");
    case AlertKind::RestoreTestFailed: return QStringLiteral("restore-test-failed");
    case AlertKind::RestoreTestSkipped: return QStringLiteral("restore-test-skipped");
    case AlertKind::RestoreTestOverdue: return QStringLiteral("restore-test-overdue");
    case AlertKind::RepositoryUnreadable: return QStringLiteral("repository-unreadable");
    case AlertKind::BackupDamaged: return QStringLiteral("backup-damaged");
    case AlertKind::BackupIncomplete: return QStringLiteral("backup-incomplete");
    case AlertKind::ArchiveGap: return QStringLiteral("archive-gap");
    case AlertKind::ArchiveTimeline: return QStringLiteral("archive-timeline");
    case AlertKind::DiskFilling: return QStringLiteral("disk-filling");
    case AlertKind::RestoreSpace: return QStringLiteral("restore-space");
    case AlertKind::ClockSkew: return QStringLiteral("clock-skew");
    case AlertKind::CertificateEnds: return QStringLiteral("certificate-ends");
    case AlertKind::Paused: return QStringLiteral("paused");
    case AlertKind::Balancer: return QStringLiteral("balancer");
    case AlertKind::OutOfRotation: return QStringLiteral("out-of-rotation");
    case AlertKind::PoolerDown: return QStringLiteral("pooler-down");
    case AlertKind::PoolerWaiting: return QStringLiteral("pooler-waiting");
    case AlertKind::PoolerPaused: return QStringLiteral("pooler-paused");
    case AlertKind::PoolerClients: return QStringLiteral("pooler-clients");
    case AlertKind::VirtualIpMissing: return QStringLiteral("virtual-ip-missing");
    case AlertKind::VirtualIpDuplicate: return QStringLiteral("virtual-ip-duplicate");
    case AlertKind::KeepalivedDown: return QStringLiteral("keepalived-down");
    case AlertKind::CommitsStalled: return QStringLiteral("commits-stalled");
    case AlertKind::MemberStalled: return QStringLiteral("member-stalled");
    case AlertKind::PromotionStalled: return QStringLiteral("promotion-stalled");
    case AlertKind::MemberFenced: return QStringLiteral("member-fenced");
    case AlertKind::MemberCheck: return QStringLiteral("member-check");
    case AlertKind::WalBacklog: return QStringLiteral("wal-backlog");
    case AlertKind::ConsumerDisconnected: return QStringLiteral("consumer-disconnected");
    case AlertKind::ScheduledSwitchover: break;
    }
    return QStringLiteral("scheduled-switchover");
}

QString name(AlertLevel level)
{
    switch (level) {
    case AlertLevel::Problem: return QStringLiteral("problem");
    case AlertLevel::Warning: return QStringLiteral("warning");
    case AlertLevel::Unknown: return QStringLiteral("unknown");
    case AlertLevel::Notice: break;
    }
    return QStringLiteral("notice");
}

bool isSame(const Alert &a, const Alert &b)
{
    return a.kind == b.kind && a.subject == b.subject;
}

QJsonArray toJson(const std::vector<Alert> &alerts)
{
    QJsonArray array;
    for (const Alert &alert : alerts) {
        QJsonObject object{{QStringLiteral("kind"), name(alert.kind)}, {QStringLiteral("level"), name(alert.level)},
                           {QStringLiteral("what"), alert.what},       {QStringLiteral("cause"), alert.cause},
                           {QStringLiteral("next"), alert.next},       {QStringLiteral("host"), alert.host}};
        object.insert(QStringLiteral("since"),
                      alert.orEarlier ? QJsonValue() : QJsonValue(alert.since.toString(Qt::ISODate)));
        array.append(object);
    }
    return array;
}

} // namespace howdah
