#include "core/cluster/operation/condition_table.h"

#include <algorithm>

namespace howdah {

// These switches have no default, so a new condition does not compile without its row. The manual lists the rows in maintenance.md.

ConditionRow conditionRow(AlertKind kind)
{
    using enum AlertKind;
    using enum Gate;
    // {candidate, switchover, restarted, restart, maintenance}
    switch (kind) {
    case SecondWriter: return {Refuse, Refuse, Warn, Confirm, Refuse};
    case SiteTwoWriters:
    case QuorumLost:
    case StoreSilent: return {Refuse, Refuse, Confirm, Confirm, Refuse};
    case Ahead:
    case DiskFailed: return {Refuse, Warn, Allow, Warn, Refuse};
    case MemberStalled:
    case MemberFenced:
    case PromotionStalled: return {Refuse, Warn, Allow, Warn, Warn};
    case NoLeader: return {Refuse, Refuse, Warn, Warn, Warn};
    case StartFails: return {Warn, Warn, Confirm, Warn, Confirm};
    case LoginFails: return {Confirm, Confirm, Warn, Warn, Confirm};
    case NoConnections: return {Confirm, Allow, Allow, Warn, Warn};
    case MemberMissing:
    case MemberState: return {Warn, Warn, Allow, Warn, Warn};
    case Lag:
    case Timeline:
    case SlotLost:
    case SlotMissing:
    case ReplayPaused:
    case DamagedData:
    case DiskFilling:
    case BackupVersion:
    case Watchdog: return {Warn, Allow, Allow, Allow, Allow};
    case Network:
    case Archiving:
    case WalBacklog:
    case WalCommand:
    case EtcdAlarm: return {Warn, Warn, Allow, Allow, Warn};
    // clang-format off
    case NobodyReached: case HostNotReached: case NotDeployed: case Decommissioned: case OperationRunning:
    case OperationInterrupted: case Migration: case QuorumWeak: case EtcdSize: case NotInProject: case LeftSlot:
    case SlotRetention: case SlotWithheld: case SubscriptionFailing: case SubscriptionUnsafe: case CollationVersion:
    case TransactionNumbers: case PreparedTransaction: case IdleTransaction: case LockWait: case XminHorizon:
    case SequenceLimit: case Md5Password: case UnsafeSetting: case CheckIncomplete: case PendingRestart: case Setting:
    case ConfigFile: case MemberDiffers: case ConnectionsUsed: case PortTaken: case NotAtBoot: case OutdatedPostgres:
    case OutdatedPatroni: case OutdatedCode: case MixedVersions: case BackupMissing: case BackupOverdue:
    case BackupTimer: case BackupFailed: case DatabaseMissing: case BackupFallback: case RestoreTime: case BackupDamaged: case BackupIncomplete:
    case ArchiveGap: case ArchiveTimeline: case RestoreTestFailed: case RestoreTestSkipped: case RestoreTestOverdue:
    case RepositoryUnreadable: case RestoreSpace: case ClockSkew: case CertificateEnds: case Paused:
    case Balancer: case OutOfRotation: case PoolerDown: case PoolerWaiting: case PoolerPaused: case PoolerClients:
    case VirtualIpMissing: case VirtualIpDuplicate: case KeepalivedDown: case CommitsStalled: case MemberCheck:
    case ConsumerDisconnected: case ScheduledSwitchover: case SiteUnconfirmed: case SiteDetached: case SiteSwitch:
    case SiteDisconnected: case SiteApi: case SiteOutdated: case SiteLag: case NoSynchronousStandby: case CommitsLost:
    case OutOfService: case HostJoining: case HostLeaving: case BackupSpace:
    case SessionsBlocked: case StatementsFailing: case NoReaders: case SecurityUpdate: case CertificateUnrevoked:
        break;
        // clang-format on
    }
    return {};
}

ConditionRow conditionRow(MemberCondition condition)
{
    switch (condition) {
    case MemberCondition::NotStreaming:
    case MemberCondition::NotRouted: return {.candidate = Gate::Refuse};
    case MemberCondition::LosesQuorum:
    case MemberCondition::NoSuccessor: return {.restarted = Gate::Refuse};
    case MemberCondition::LastReplica: return {.restarted = Gate::Warn};
    case MemberCondition::NoRedundancy:
    case MemberCondition::StopsWrites:
    case MemberCondition::LastBalancer:
    case MemberCondition::LastRunning:
    case MemberCondition::SharesFailure: break;
    }
    return {.restarted = Gate::Confirm};
}

std::optional<OperationClass> operationClassOf(QStringView name)
{
    static const std::vector<std::pair<OperationClass, QStringList>> classes{
        {OperationClass::Switchover, {"switchover"}},
        {OperationClass::Restart, {"restart", "rolling-restart"}},
        {OperationClass::Stop, {"stop"}},
        {OperationClass::TakeOut, {"take-out", "reboot"}},
        {OperationClass::Maintenance, {"update", "upgrade", "drill", "site-switch"}},
        {OperationClass::Repair,
         {"deploy",       "config",        "reload",       "failover",     "recover",      "restore",
          "rollback",     "reinit",        "start",        "return",       "pause",        "resume",
          "remove",       "repair-access", "give-back",    "decommission", "site-promote", "site-withdraw",
          "site-release", "site-rejoin",   "migrate-abort"}},
        {OperationClass::Harmless,
         {"backup", "restore-point", "vacuum", "verify", "recover-table", "copies", "release-slots",
          "cancel-switchover", "cancel-restart", "upgrade-check", "upgrade-rehearsal", "migrate-check", "migrate-start",
          "migrate-cutover", "acknowledge"}}};
    const auto found = std::ranges::find_if(classes, [&](const auto &row) { return row.second.contains(name); });
    return found == classes.end() ? std::nullopt : std::optional(found->first);
}

} // namespace howdah
