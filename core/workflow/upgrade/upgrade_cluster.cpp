#include "core/workflow/upgrade/upgrade_cluster.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/unhealthy_text.h"
#include "core/plan/context.h"
#include "core/record/cluster_record.h"
#include "core/workflow/restore/copies/kept_copy.h"
#include "core/workflow/restore/point_in_time/restore_space.h"
#include "core/workflow/workflow_text.h"

#include <QLocale>

namespace howdah {

namespace {

constexpr qint64 largestUpgradeLag = qint64{256} << 20; // a replica replays the rest during the downtime

Platform platformAt(const Snapshot &snapshot, const QString &member, int version)
{
    Project project = withPostgresVersion(snapshot.project, version);
    project.packages.source = PackageSource::Custom; // it can offer any version
    return platformFor(project, snapshot.facts.value(member).os).value_or(Platform());
}

std::vector<KeptCopy> copiesOfKind(const HostFacts &facts, KeptCopy::Kind kind)
{
    std::vector<KeptCopy> copies;
    for (const QString &path : facts.oldCopies) {
        if (const std::optional<KeptCopy> copy = keptCopyAt(facts.host, path); copy && copy->kind == kind)
            copies.push_back(*copy);
    }
    return copies;
}

FactRequest upgradeRequest(const Project &project, const Host &host, int to)
{
    FactRequest request = factRequest(to == 0 ? project : withPostgresVersion(project, to), host);
    request.dataDirectories.removeAll(host.adopt);
    if (host.has(Role::Postgres)) {
        request.packages << QStringLiteral("rsync");
        request.files << rehearsalFile(project.cluster);
        request.databases.reset();
        request.history = true;
        request.stateDirectory = QLatin1String(recordsDirectory) + u'/' + project.cluster;
        request.sizes = true;
    }
    return request;
}

std::optional<Error> refusedProject(const Project &project)
{
    if (project.isForeign())
        return refusalOfForeign(project);
    const CustomRepository &vendor = project.packages.repository;
    if (vendor.binDir.isEmpty() && !vendor.packageNames.contains(QStringLiteral("postgresql")))
        return std::nullopt;
    return refusal("unsupported-request",
                   WorkflowText::tr("cannot upgrade %1: packages.repository names a vendor's PostgreSQL, and Howdah "
                                    "does not know the packages and paths of its other versions")
                       .arg(project.cluster),
                   WorkflowText::tr("Deploy a second cluster with the new version, and move the data with pg_dump or "
                                    "logical replication."));
}

std::optional<Error> refusedVersion(const Snapshot &snapshot, int from, int to)
{
    const QString &cluster = snapshot.project.cluster;
    if (from == 0)
        return refusal("data-missing", WorkflowText::tr("no member of cluster %1 has a data directory").arg(cluster),
                       WorkflowText::tr("For a new cluster, set postgres.version and deploy."));
    if (to <= from)
        return refusal("version-mismatch",
                       WorkflowText::tr("cannot upgrade to PostgreSQL %1: cluster %2 runs PostgreSQL %3")
                           .arg(QString::number(to), cluster, QString::number(from)),
                       WorkflowText::tr("Choose a later version. To undo an upgrade, use --rollback."));
    for (const QString &member : memberNames(snapshot.project)) {
        const Result<Platform> platform =
            platformFor(withPostgresVersion(snapshot.project, to), snapshot.facts.value(member).os);
        if (!platform)
            return refusal("package-missing", member + QStringLiteral(": ") + platform.error().what,
                           snapshot.project.packages.source == PackageSource::Distribution
                               ? Advice(WorkflowText::tr("Set packages.source to pgdg and deploy, then upgrade."))
                               : platform.error().hint);
    }
    return std::nullopt;
}

std::optional<Error> refusedHealth(const Snapshot &snapshot, const ClusterStatus &status)
{
    if (status.paused)
        return refusal("cluster-paused", WorkflowText::tr("cannot upgrade: cluster %1 is paused").arg(status.cluster),
                       advise(WorkflowText::tr("Run %1, then upgrade."), {taskCommand(TaskId::Resume)}));
    if (!status.isHealthy())
        return refusal("cluster-unhealthy",
                       WorkflowText::tr("cannot upgrade: cluster %1 is not healthy: %2")
                           .arg(status.cluster, unhealthyText(status)),
                       advise(WorkflowText::tr("Find the cause with %1. Every member must be running."),
                              {taskCommand(TaskId::Status)}));
    if (const std::optional<Error> backlog = refusalOfBacklog(status.cluster, snapshot.facts.values()))
        return backlog;
    // The shutdown waits only briefly for the archiver, and the new version cannot archive the old one's WAL.
    if (const HostFacts leader = snapshot.facts.value(status.leader);
        isArchivingLate(leader) && leader.live->failedWal.isEmpty())
        return refusal("archiving-failed",
                       WorkflowText::tr("cannot upgrade: WAL archiving on %1 is behind").arg(status.leader),
                       WorkflowText::tr("Wait until it has caught up, or upgrade at a time with fewer writes."));
    for (const MemberStatus &member : status.members) {
        if (!member.inProject)
            return notInProject(member.name);
        if (const qint64 lag = member.behind().value_or(0); lag > largestUpgradeLag)
            return refusal(
                "upgrade-position",
                WorkflowText::tr("cannot upgrade: %1 is %2 behind the leader").arg(member.name, bytesText(lag)),
                WorkflowText::tr("Wait until it has caught up, or upgrade at a time with fewer writes."));
        const std::vector<DataPart> parts = snapshot.facts.value(member.name).dataParts;
        if (parts.empty())
            return refusal("host-unreadable",
                           WorkflowText::tr("could not inspect the data directory on %1").arg(member.name),
                           WorkflowText::tr("Try again when the host is less busy."));
        for (const DataPart &part : parts) {
            if (!part.obstacle.isEmpty())
                return refusal(
                    "data-layout",
                    WorkflowText::tr("an upgrade cannot replace %1 on %2, because %3")
                        .arg(part.path, member.name, obstacleText(part)),
                    WorkflowText::tr("Give it a directory of its own; see Tablespaces and WAL in the restore manual."));
        }
    }
    return std::nullopt;
}

bool mayLead(const Project &project, const QString &member)
{
    return !project.findHost(member)->tags.noFailover;
}

/// At least one member that can become the leader must keep the old data. Without reflinks that is a replica, which is left out of the upgrade. If no
/// replica can be spared, the leader copies all its files.
void assignMembers(const Snapshot &snapshot, UpgradeState &state)
{
    const Project &project = snapshot.project;
    const QStringList members = memberNames(project);
    QString spare;
    bool isKept = false;
    for (const QString &member : members) {
        if (!hasReflinksOn(snapshot, member))
            state.linked << member;
        else if (mayLead(project, member))
            isKept = true;
        if (member != state.leader && mayLead(project, member))
            spare = member;
    }
    if (isKept)
        return;
    if (!spare.isEmpty() && !blocksWritesWithout(project, 1))
        state.rebuilt << spare;
    state.linked.removeAll(state.rebuilt.value(0, state.leader));
}

struct RollbackCopy {
    KeptCopy copy;
    ControlData control;
};

/// The intact copies of the newest upgrade.
std::vector<RollbackCopy> rollbackCopies(const Snapshot &snapshot, int version)
{
    std::vector<RollbackCopy> found;
    QString newest;
    for (const QString &member : memberNames(snapshot.project)) {
        const HostFacts facts = snapshot.facts.value(member);
        for (const KeptCopy &copy : copiesOfKind(facts, KeptCopy::Kind::BeforeUpgrade)) {
            const ControlData control = facts.control.value(copy.path());
            if (control.majorVersion == 0 || control.majorVersion >= version)
                continue;
            found.push_back({copy, control});
            newest = std::max(newest, copy.suffix);
        }
    }
    std::erase_if(found, [&](const RollbackCopy &one) {
        return one.copy.suffix != newest || one.control.systemIdentifier.isEmpty();
    });
    return found;
}

QDateTime stampTime(const QString &stamp)
{
    return keptCopyAt({}, QStringLiteral("/data.before-upgrade-") + stamp).value_or(KeptCopy()).created;
}

QDateTime checkpointTimeOf(const ControlData &control)
{
    const QStringList words = control.checkpointTime.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const QString day = QStringList{words.value(1), words.value(2), words.value(4)}.join(QLatin1Char(' '));
    return {QLocale::c().toDate(day, QStringLiteral("MMM d yyyy")), QTime::fromString(words.value(3), Qt::ISODate),
            Qt::UTC};
}

/// A rollback that is repeated by mistake must not go back by another version.
bool isRolledBackSince(const Snapshot &snapshot, const QDateTime &upgraded)
{
    return std::ranges::any_of(snapshot.facts, [&](const HostFacts &facts) {
        return std::ranges::any_of(copiesOfKind(facts, KeptCopy::Kind::BeforeRollback),
                                   [&](const KeptCopy &copy) { return copy.created > upgraded; });
    });
}

/// A member that has not been swapped yet still has its data, even without reflinks.
Rollback rollbackOfUnfinished(const Snapshot &snapshot, const UpgradeState &upgrade, const QString &stamp)
{
    UpgradeState state{true, upgrade.to, upgrade.from, {}, stamp, upgrade.stamp};
    for (const QString &member : memberNames(snapshot.project)) {
        if (upgrade.linked.contains(member) && dataVersionOn(snapshot, member) != upgrade.from)
            state.rebuilt << member;
        else if ((state.leader.isEmpty() || member == upgrade.leader) && snapshot.facts.contains(member)
                 && mayLead(snapshot.project, member))
            state.leader = member;
    }
    return {state, stampTime(upgrade.stamp), state.leader != upgrade.leader};
}

Result<Rollback> rollbackToKeptCopies(const Snapshot &snapshot, const QString &stamp)
{
    const Project &project = snapshot.project;
    for (const QString &member : memberNames(project)) {
        if (snapshot.failures.contains(member)) // it may be running, and accepting writes
            return fail(snapshot.failures.value(member));
    }
    const int version = dataVersion(snapshot);
    Rollback rollback{{.isRollback = true, .from = version, .stamp = stamp, .rebuilt = memberNames(project)}, {}};
    UpgradeState &state = rollback.state;
    for (const auto &[copy, control] : rollbackCopies(snapshot, version)) {
        state.to = control.majorVersion;
        state.restoredStamp = copy.suffix.right(stamp.size());
        state.rebuilt.removeAll(copy.host);
        // Only the former leader's copy has the rows of unlogged tables.
        const bool wasLeader = control.state == QLatin1String("shut down");
        if (mayLead(project, copy.host) && (state.leader.isEmpty() || wasLeader)) {
            state.leader = copy.host;
            rollback.isFromReplica = !wasLeader;
        }
        if (const QDateTime time = checkpointTimeOf(control); !rollback.stopped.isValid() || time < rollback.stopped)
            rollback.stopped = time.isValid() ? time : copy.created;
    }
    if (state.to != 0 && isRolledBackSince(snapshot, stampTime(state.restoredStamp)))
        return fail(refusal(
            "nothing-to-do",
            WorkflowText::tr("the last upgrade of cluster %1 has been rolled back already").arg(project.cluster),
            advise(WorkflowText::tr(
                       "To go back further, to PostgreSQL %1, first remove the copies from before that rollback (%2)."),
                   {QString::number(state.to), taskCommand(TaskId::Copies)})));
    return rollback;
}

} // namespace

SurveyOptions upgradeSurveyOptions(int to)
{
    return {.request = [to](const Project &project, const Host &host) { return upgradeRequest(project, host, to); },
            .timeSync = false};
}

Result<Survey> surveyForUpgrade(ClusterSession &session, int to, const std::stop_token &stop)
{
    Result<Survey> found = requireAnyHost(session.project(), session.survey(upgradeSurveyOptions(to), stop));
    if (!found || to != 0)
        return found;
    const auto withKeptCopies = [facts = found->facts](const Project &project, const Host &host) {
        FactRequest request = upgradeRequest(project, host, 0);
        request.sizes = false;
        for (const KeptCopy &copy : copiesOfKind(facts.value(host.name), KeptCopy::Kind::BeforeUpgrade))
            request.dataDirectories << copy.path();
        return request;
    };
    found = requireAnyHost(session.project(), session.survey({.request = withKeptCopies, .timeSync = false}, stop));
    // For the slots and subscriptions that the rollback affects.
    for (const HostFacts &polled : found ? session.poll(stop) : ClusterFacts()) {
        if (found->facts.contains(polled.host))
            found->facts[polled.host].live = polled.live;
    }
    return found;
}

Project withPostgresVersion(Project project, int version)
{
    project.postgres.version = version;
    return project;
}

QString binDirectoryOn(const Snapshot &snapshot, const QString &member, int version)
{
    return platformAt(snapshot, member, version).binDir;
}

QString dataDirectoryOn(const Snapshot &snapshot, const QString &member)
{
    return dataDirectoryFor(snapshot.project, snapshot.facts.value(member).os);
}

QStringList memberNames(const Project &project)
{
    QStringList names;
    for (const Host *host : project.withRole(Role::Postgres))
        names << host->name;
    return names;
}

int dataVersionOn(const Snapshot &snapshot, const QString &member)
{
    return snapshot.facts.value(member).control.value(dataDirectoryOn(snapshot, member)).majorVersion;
}

int dataVersion(const Snapshot &snapshot)
{
    int version = 0;
    for (const QString &member : memberNames(snapshot.project))
        version = std::max(version, dataVersionOn(snapshot, member));
    return version;
}

bool hasReflinksOn(const Snapshot &snapshot, const QString &member)
{
    const std::vector<DataPart> parts = snapshot.facts.value(member).dataParts;
    return std::ranges::all_of(
        parts, [](const DataPart &part) { return part.hasReflinks || part.link == QLatin1String("pg_wal"); });
}

bool blocksWritesWithout(const Project &project, qsizetype replicas)
{
    return project.patroni.synchronousMode == SynchronousMode::Strict
           && memberNames(project).size() - 1 - replicas < project.patroni.synchronousNodeCount.value_or(1);
}

Result<UpgradeState> newUpgrade(const Snapshot &snapshot, int to, const QString &stamp)
{
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    UpgradeState state{.from = dataVersion(snapshot), .to = to, .leader = status.leader, .stamp = stamp};
    std::optional<Error> refused =
        snapshot.failures.isEmpty() ? refusedProject(snapshot.project) : snapshot.failures.first();
    if (!refused)
        refused = refusedVersion(snapshot, state.from, to);
    if (!refused)
        refused = refusedHealth(snapshot, status);
    if (refused)
        return fail(*refused);
    assignMembers(snapshot, state);
    return state;
}

Result<Rollback> newRollback(const Snapshot &snapshot, const std::optional<UpgradeState> &unfinished,
                             const QString &stamp)
{
    if (const std::optional<Error> refused = refusedProject(snapshot.project))
        return fail(*refused);
    Result<Rollback> rollback = unfinished && unfinished->phase == UpgradeState::Phase::Committed
                                    ? rollbackOfUnfinished(snapshot, *unfinished, stamp)
                                    : rollbackToKeptCopies(snapshot, stamp);
    if (rollback && rollback->state.leader.isEmpty())
        return fail(refusal(
            "rollback-unavailable",
            WorkflowText::tr("cannot roll back cluster %1: no member that can become the leader has intact "
                             "data from before an upgrade")
                .arg(snapshot.project.cluster),
            advise(
                WorkflowText::tr(
                    "List the kept data with %1. If it was removed, restore a backup from before the upgrade with %2."),
                {taskCommand(TaskId::Copies), taskCommand(TaskId::Restore, "--only-copy")})));
    if (rollback)
        rollback->state.phase = UpgradeState::Phase::Committed;
    return rollback;
}

QString replacedSuffix(const UpgradeState &state, const QString &member)
{
    if (state.linked.contains(member))
        return linkedSuffix;
    return (state.isRollback ? QStringLiteral(".before-rollback-") : QStringLiteral(".before-upgrade-")) + state.stamp;
}

QString incomingSuffix(const UpgradeState &state, const QString &member)
{
    if (state.rebuilt.contains(member))
        return {};
    return state.isRollback ? QStringLiteral(".before-upgrade-") + state.restoredStamp : QString(upgradingSuffix);
}

QString rehearsalFile(const QString &cluster)
{
    return QStringLiteral("%1/%2/upgrade-rehearsal.json").arg(QLatin1String(recordsDirectory), cluster);
}

} // namespace howdah
