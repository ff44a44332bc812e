#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"
#include "core/cluster/alerts/alert_table.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/cluster/status/migration_status.h"

#include <algorithm>

namespace howdah {

namespace {

/// The smallest reach of an operation that can cause the alert; absent = none can.
std::optional<OperationReach> reachThatCauses(AlertKind kind)
{
    using enum AlertKind;
    switch (kind) {
    case PendingRestart:
    case PoolerPaused: return OperationReach::Members;
    case Paused:
    case PoolerDown:
    case KeepalivedDown:
    case VirtualIpMissing:
    case Ahead:
    case PortTaken: // an upgrade sends the catalogs through PostgreSQL's port
    case LeftSlot:
    case Setting:
    case StartFails:
    case MemberDiffers:
    case MemberCheck:
    case CheckIncomplete:
    case NotAtBoot:
    case CertificateUnrevoked:
    case OutdatedPostgres:
    case MixedVersions:
    case Archiving:
    case ArchiveGap:
    case ArchiveTimeline:
    case BackupMissing:
    case BackupTimer:
    case SiteDetached:
    case RepositoryUnreadable: return OperationReach::Data;
    case NotDeployed:
    case HostJoining:
    case NotInProject:
    case HostNotReached:
    case Network:
    case QuorumLost:
    case QuorumWeak:
    case StoreSilent:
    case OutdatedPatroni:
    case BackupVersion:
    case SiteOutdated:
    case OutdatedCode: return OperationReach::Hosts;
    default: break;
    }
    return definitionOf(kind).silence == AlertSilence::Never ? std::nullopt : std::optional(OperationReach::Members);
}

/// No step makes a server fail to start on purpose.
bool isFailedStart(const Alert &alert, const ClusterStatus &status)
{
    return alert.kind == AlertKind::MemberState && std::ranges::any_of(status.members, [&](const MemberStatus &member) {
               return member.name == alert.host && member.state.hasFailed();
           });
}

bool isOutage(AlertKind kind)
{
    using enum AlertKind;
    return kind == NoLeader || kind == MemberState || kind == MemberMissing || kind == MemberStalled
           || kind == MemberFenced || kind == HostNotReached;
}

/// For an operation that interrupts one host at a time.
bool stepCanCause(const QStringList &interrupted, const Alert &alert, const ClusterStatus &status)
{
    using enum AlertKind;
    if (alert.kind == StartFails || alert.kind == QuorumLost || interrupted.contains(noInterruptedHost))
        return false;
    if (interrupted.contains(alert.host) || alert.kind == HostJoining)
        return true;
    const bool movesLeader = status.leader.isEmpty() || interrupted.contains(status.leader);
    switch (alert.kind) {
    case NoLeader:
    case PoolerPaused:
    case PoolerWaiting:
    case Lag:
    case NoReaders:
    case Timeline: return movesLeader;
    case Balancer:
    case OutOfRotation: // unless another member is down too
        return std::ranges::all_of(status.members, [&](const MemberStatus &member) {
            return interrupted.contains(member.name) || member.state.acceptsConnections();
        });
    case PendingRestart:
    case OutdatedPostgres:
    case OutdatedPatroni:
    case OutdatedCode:
    case MemberDiffers: return true; // their turn has yet to come
    default: return alert.host.isEmpty();
    }
}

bool canCause(const ClusterOperation &operation, const Alert &alert, const AlertInput &input)
{
    const std::optional<OperationReach> needed = reachThatCauses(alert.kind);
    if (!needed || operation.reach < *needed || (operation.isRunning && isFailedStart(alert, input.status)))
        return false;
    // A deployment changes files and settings on every host, but takes down only the members that it names.
    const bool dependsOnStep = operation.kind != u"deploy" || isOutage(alert.kind);
    if (dependsOnStep && !operation.interrupted.isEmpty() && !stepCanCause(operation.interrupted, alert, input.status))
        return false;
    if (alert.kind == AlertKind::Paused)
        return operation.reach == OperationReach::Data;
    if (operation.member.isEmpty() || alert.host == operation.member)
        return true;
    // An operation on one member explains little beyond it, unless it restarts the leader.
    using enum AlertKind;
    if (operation.kind == u"remove" || operation.kind == u"return")
        return alert.kind == QuorumWeak;
    const QString &leader = input.status.leader;
    return operation.kind == u"restart" && (leader.isEmpty() || leader == operation.member)
           && (alert.kind == NoLeader || alert.kind == Balancer || alert.kind == PoolerWaiting);
}

Advice adviceFor(const ClusterOperation &operation)
{
    if (operation.isRunning)
        return AlertText::tr("Wait until the operation has finished.");
    if (operation.kind == u"deploy")
        return AlertText::tr("Deploy again, after correcting the project if the deployment has failed, or repeat the "
                             "removal if a host was being removed.");
    return withCommand(AlertText::tr("Resume the operation."), taskCommand(TaskId::Upgrade, "PROJECT"));
}

} // namespace

void addMigration(const AlertInput &input, std::vector<Alert> &found)
{
    using enum MigrationStatus::Phase;
    const std::optional<MigrationStatus> migration = migrationOf(input.facts);
    if (!migration)
        return;
    const bool isReady = migration->phase == Ready && (!migration->isOnline() || migration->streams);
    const bool stopsClients = migration->locksSource && migration->phase < Done;
    const AlertLevel level = migration->isRunning || isReady ? AlertLevel::Notice
                             : stopsClients                  ? AlertLevel::Problem
                                                             : AlertLevel::Warning;
    Advice next = withCommand(AlertText::tr("Complete the migration, or abort it."),
                              taskCommand(TaskId::Migrate, "PROJECT cutover"));
    if (migration->isRunning)
        next = AlertText::tr("Wait until the operation has finished.");
    else if (migration->phase == Copying)
        next = withCommand(AlertText::tr("Continue the migration, or abort it."),
                           taskCommand(TaskId::Migrate, "PROJECT start"));
    else if (migration->phase == Ready && !isReady)
        next = withCommand(
            AlertText::tr(
                "Check the source and the leader's log, and start the migration again only if the slot is lost."),
            taskCommand(TaskId::Migrate, "PROJECT start --replace"));
    // The cutover compares the data, so a failover loses no row unnoticed.
    const QString prefix = migration->request.value(u"prefix").toString() + u'_';
    std::erase_if(found, [&](const Alert &alert) {
        return alert.kind == AlertKind::SubscriptionUnsafe && alert.subject.contains(prefix);
    });
    found.insert(found.begin(),
                 alertOn({}, AlertKind::Migration, level, migrationText(*migration), migration->error, next));
}

void addOperation(const AlertInput &input, std::vector<Alert> &found)
{
    const std::optional<ClusterOperation> operation = operationOf(input.project, input.facts);
    if (!operation)
        return;
    for (Alert &alert : found) {
        alert.isExpected = canCause(*operation, alert, input);
        const bool switchesOver =
            QStringList{"switchover", "rolling-restart", "take-out", "reboot"}.contains(operation->kind);
        alert.isBrief = operation->isRunning && switchesOver && alert.kind == AlertKind::NoLeader
                        && alert.since.isValid() && alert.since.secsTo(input.now) < input.status.patroni.ttl;
        if (alert.isExpected)
            alert.next =
                operation->isRunning
                    ? Advice(AlertText::tr("Wait until the operation has finished, because it can cause this alert."))
                    : adviceFor(*operation);
    }
    const AlertLevel level = operation->isRunning                          ? AlertLevel::Notice
                             : operation->reach == OperationReach::Nothing ? AlertLevel::Warning
                                                                           : AlertLevel::Problem;
    Alert alert = alertOn({}, operation->isRunning ? AlertKind::OperationRunning : AlertKind::OperationInterrupted,
                          level, operationText(*operation, input.now), {}, adviceFor(*operation));
    alert.subject = operation->kind;
    alert.since = operation->since;
    found.insert(found.begin(), alert);
}

} // namespace howdah
