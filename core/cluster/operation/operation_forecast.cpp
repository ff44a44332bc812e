#include "core/cluster/operation/operation.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/config/config_effect.h"
#include "core/cluster/operation/copy_estimate.h"
#include "core/cluster/operation/downtime.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/cluster/operation/restart_order.h"
#include "core/facts/postgres/role_specific_keys.h"
#include "core/project/availability/patroni_keys.h"

#include <QVersionNumber>

namespace howdah {

namespace {

/// Why nothing can be asked of that member; nullopt: it can. One that nobody tells of may be well: a busy host is slow to answer.
std::optional<Error> unseen(const ClusterStatus &status, const QString &name)
{
    const MemberStatus *member = memberOf(status, name);
    if (member == nullptr)
        return refusal("unknown-member", Words::tr("%1 is not a member of the cluster").arg(name), {});
    if (!member->inProject)
        return notInProject(name);
    if (member->isListed())
        return std::nullopt;
    return refusal("host-unreadable",
                   Words::tr("Patroni on %1 is not responding, and no other member lists it").arg(name),
                   advise(Words::tr("check %1"), {taskCommand(TaskId::Status)}));
}

bool choosesSource(const MemberStatus &member)
{
    return QVersionNumber::fromString(member.patroni) >= QVersionNumber(4, 1);
}

/// Whoever is off or does not answer may have what the candidate lacks.
void addAbsent(OperationForecast &f, const QString &candidate, const ClusterStatus &status)
{
    QStringList absent;
    for (const MemberStatus &member : status.members) {
        if (member.name != candidate && (!member.isListed() || !member.state.acceptsConnections()))
            absent << member.name;
    }
    if (!absent.isEmpty())
        f.warn(Words::tr("These members are unavailable and may have newer commits: %1. If one can be brought "
                         "back soon, wait for it.")
                   .arg(absent.join(QStringLiteral(", "))));
}

void addOldLeader(OperationForecast &f, const ClusterStatus &status)
{
    for (const MemberStatus &member : status.members) {
        if (member.isWritable && (status.paused || !member.patroniAnswers))
            f.warn(Words::tr("%1 still accepts writes, and Patroni will not demote it. Stop PostgreSQL there first.")
                       .arg(member.name));
    }
    if (status.paused)
        f.warn(Words::tr("The cluster is paused, so the old leader does not demote itself. If it is still running, it "
                         "accepts writes until you stop it, and they are discarded when you resume."));
    else
        f.effects << Words::tr("If the old leader is still running, shut it down first to prevent split-brain.")
                  << Words::tr("The old leader is rewound or reinitialized when it rejoins.");
}

OperationForecast forecastOf(const Failover &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 3;
    f.title = Words::tr("Fail over to %1").arg(operation.candidate);
    f.peril = {
        project.cluster,
        {{Words::tr("transactions committed on the failed leader that %1 has not received").arg(operation.candidate),
          {}}}};
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader != nullptr && leader->state.acceptsConnections()) {
        f.refused = uncheckedLeader(status).value_or(
            refusal("leader-healthy", Words::tr("%1 is the leader and is healthy").arg(status.leader),
                    Words::tr("use a switchover to change the leader without data loss")));
        return f;
    }
    const MemberStatus *candidate = memberOf(status, operation.candidate);
    if (candidate == nullptr || !candidate->state.acceptsConnections()) {
        f.refused = refusal("no-candidate",
                            Words::tr("%1 cannot be promoted: %2")
                                .arg(operation.candidate, candidate == nullptr
                                                              ? Words::tr("it is not a member of the cluster")
                                                              : Words::tr("its state is \"%1\"").arg(candidate->state)),
                            Words::tr("specify a running member"));
        return f;
    }
    f.effects << Words::tr("%1 is promoted even if it is behind (%2). Commits that it has not received from the old "
                           "leader are lost.")
                     .arg(candidate->name, lagText(*candidate));
    addOldLeader(f, status);
    f.downtime = Words::tr("Writes resume a few seconds after you confirm");
    if (candidate->awaitsArchive)
        f.warn(Words::tr("%1 is waiting for WAL from the backup repository, which it cannot read. The failover ends "
                         "that wait, and the commits in that WAL are lost. If the repository can be brought back "
                         "soon, wait for it.")
                   .arg(candidate->name));
    addAbsent(f, candidate->name, status);
    f.warn(logicalEffectsOfFailover(status, candidate->name));
    addUnloggedTables(f, status);
    return f;
}

OperationForecast forecastOf(const Restart &operation, const Project &, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 1;
    f.title = Words::tr("Restart PostgreSQL on %1").arg(operation.member);
    f.refused = unseen(status, operation.member);
    if (f.refused)
        return f;
    const MemberStatus *member = memberOf(status, operation.member);
    if (operation.onlyPending && !member->pendingRestart) {
        f.refused = refusal("nothing-to-do", Words::tr("%1 has no pending restart").arg(operation.member), {});
        return f;
    }
    if (operation.member == status.leader) {
        f.effects << Words::tr("This member is the leader, so writes stop until it has restarted. Switch over first to "
                               "limit the downtime to a few seconds.");
        f.downtime = writesStopDuringRestart(status);
        addOrderOfLeader(f, *member, status);
    } else {
        f.effects
            << Words::tr("Only %1 restarts; there is no failover. Its clients are disconnected.").arg(operation.member);
        f.downtime = readersAreDisconnected({operation.member});
        addOrderOfReplica(f, *member, operation.onlyPending, status);
        if (f.refused)
            return f;
        addStrictStop(f, operation.member, status);
    }
    if (operation.at.isValid())
        f.effects << Words::tr("The restart runs at %1.").arg(iso(operation.at));
    return f;
}

OperationForecast forecastOf(const RollingRestart &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    const bool all = operation.of == RollingRestart::Of::All;
    f.danger = 1;
    f.title = all ? Words::tr("Rolling restart of PostgreSQL on all members")
                  : Words::tr("Rolling restart of PostgreSQL on all replicas");
    const std::vector<Operation> turns = turnsOf(operation, status);
    if (turns.empty()) {
        f.refused = refusal("nothing-to-do",
                            operation.onlyPending ? Words::tr("no member has a pending restart")
                                                  : Words::tr("there is no member to restart"),
                            {});
        return f;
    }
    QStringList order;
    for (const Operation &turn : turns)
        order << std::get<Restart>(turn).member;
    f.effects << Words::tr("Restart order: %1.").arg(order.join(QStringLiteral(", ")))
              << Words::tr("Each member is restarted after the previous one accepts connections again. The rolling "
                           "restart stops at the first failure.");
    for (const MemberStatus &member : status.members) {
        if (!member.inProject)
            f.warn(Words::tr("%1 is not in the project and is not restarted.").arg(member.name));
    }
    f.downtime = order.contains(status.leader) ? writesStopDuringRestart(status) : readersAreDisconnected(order);
    if (order.contains(status.leader))
        f.effects << Words::tr("%1 is the leader, so writes stop until it has restarted. There is no failover.")
                         .arg(status.leader);
    else if (const OperationForecast first = forecastOf(std::get<Restart>(turns.front()), project, status);
             first.refused)
        f.refused = first.refused;
    return f;
}

OperationForecast forecastOf(const Reload &operation, const Project &, const ClusterStatus &status)
{
    OperationForecast f{
        Words::tr("Reload the configuration of %1").arg(operation.member),
        {Words::tr("Settings that do not require a restart take effect. Connections are not interrupted.")}};
    f.refused = unseen(status, operation.member);
    return f;
}

Loss lossOf(const MemberStatus &member, const ClusterStatus &status)
{
    Loss loss{Words::tr("the data directory of %1").arg(member.name), {}};
    if (!member.systemIdentifier.isEmpty())
        loss.facts << Words::tr("system identifier %1").arg(member.systemIdentifier);
    if (member.timeline > 0)
        loss.facts << Words::tr("timeline %1, %2").arg(member.timeline).arg(member.state);
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader != nullptr && member.timeline > 0 && member.timeline < leader->timeline)
        loss.facts << Words::tr("still on timeline %1; the last commits on that timeline may not exist anywhere else")
                          .arg(member.timeline);
    if (const std::optional<qint64> behind = member.behind())
        loss.facts << Words::tr("%1 behind the leader").arg(bytesText(*behind));
    if (member.diskUsed)
        loss.facts << Words::tr("%1 used on its disks").arg(bytesText(*member.diskUsed));
    return loss;
}

/// Why the copy cannot be made in this way, though there is a leader to copy from.
std::optional<Error> refusedCopy(const Reinitialize &operation, const MemberStatus &member, const ClusterStatus &status)
{
    if (operation.fromLeader && !choosesSource(member))
        return refusal("version-too-old",
                       Words::tr("Patroni %1 on %2 does not support reinitializing from the leader; it always uses "
                                 "create_replica_methods")
                           .arg(member.patroni, member.name),
                       Words::tr("reinitializing from the leader requires Patroni 4.1 or later"));
    if (operation.overwrite)
        return std::nullopt;
    if (operation.fromLeader)
        return refusal("unsupported-request",
                       Words::tr("forcing a reinitialization from the leader requires overwriting the old data"),
                       Words::tr("choose to overwrite the old data, or use the configured source"));
    if (member.dataDirectory.isEmpty())
        return refusal(
            "data-missing",
            Words::tr("cannot keep the old data of %1: no readable data directory was found").arg(member.name),
            Words::tr("reinitialize with the option to overwrite the old data"));
    // A program that copies goes on without its Patroni, and would write into the next copy.
    if (member.state.isBeingCreated())
        return refusal(
            "operation-pending", Words::tr("%1 is already being initialized").arg(member.name),
            Words::tr(
                "wait for the initialization to finish, or reinitialize with the option to overwrite the old data"));
    const qint64 needed = lastBackupSize(status);
    if (member.freeBesideData && *member.freeBesideData <= needed)
        return refusal(
            "disk-space",
            Words::tr("not enough disk space on %1 to keep the old data: the new copy needs %2, and %3 is free")
                .arg(member.name, bytesText(needed), bytesText(*member.freeBesideData)),
            Words::tr("free disk space, or choose to overwrite the old data"));
    if (status.paused)
        return refusal(
            "cluster-paused",
            Words::tr("the cluster is paused, and Patroni does not initialize an empty data directory while paused"),
            Words::tr("resume automatic failover first, or choose to overwrite the old data"));
    return std::nullopt;
}

OperationForecast forecastOf(const Reinitialize &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 2;
    f.title = Words::tr("Reinitialize %1").arg(operation.member);
    if (operation.member == status.leader) {
        f.refused =
            refusal("member-is-leader", Words::tr("%1 is the leader and cannot be reinitialized").arg(operation.member),
                    Words::tr("switch over first"));
        return f;
    }
    const MemberStatus *member = memberOf(status, operation.member);
    // Where Patroni keeps ending, its host can still be asked.
    const bool needsPatroni = operation.overwrite || member == nullptr || member->dataDirectory.isEmpty();
    f.refused = needsPatroni ? unseen(status, operation.member) : std::nullopt;
    if (f.refused)
        return f;
    if (status.leader.isEmpty()) {
        f.refused = refusal("no-leader", Words::tr("the cluster has no leader to reinitialize from"), {});
        return f;
    }
    f.refused = refusedCopy(operation, *member, status);
    if (f.refused)
        return f;
    const bool fromBackup =
        !operation.fromLeader && project.backup.type != RepositoryType::None && project.backup.replicasFromBackup;
    const QString source = fromBackup
                               ? Words::tr("the backup repository (or from %1 if the restore fails)").arg(status.leader)
                               : status.leader;
    if (operation.overwrite) {
        f.effects << Words::tr("Patroni deletes the data directory of %1 and reinitializes it from %2.")
                         .arg(operation.member, source);
        f.peril = {operation.member, {lossOf(*member, status)}};
    } else {
        f.effects << Words::tr("%1 is reinitialized from %2. The old data directory is kept as %3.before-copy-<time> "
                               "until you remove it.")
                         .arg(operation.member, source, member->dataDirectory);
    }
    f.effects << copyEstimate(status).text
              << Words::tr("Until this completes, %1 cannot serve read queries or be promoted.").arg(operation.member);
    f.downtime = readersAreDisconnected({operation.member});
    addStrictStop(f, operation.member, status);
    return f;
}

std::optional<Error> refusedQuorumCommit(const ClusterStatus &status)
{
    const QVersionNumber required = oldestPatroniForQuorumCommit();
    for (const MemberStatus &member : status.members) {
        if (!member.patroni.isEmpty() && QVersionNumber::fromString(member.patroni) < required)
            return refusal(
                "version-too-old",
                Words::tr("Patroni %1 on %2 does not support quorum commit").arg(member.patroni, member.name),
                Words::tr("update every member to Patroni %1 or later first").arg(required.toString()));
    }
    return std::nullopt;
}

OperationForecast forecastOf(const PatchConfig &operation, const Project &, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 1;
    f.title = Words::tr("Change the dynamic configuration of %1").arg(status.cluster);
    f.effects << Words::tr("Every member applies the change within loop_wait seconds.");
    const ConfigEffect effect = configEffect(operation.changes);
    const auto tell = [&](const QStringList &settings, const QString &sentence) {
        if (!settings.isEmpty())
            f.effects << sentence.arg(settings.join(QStringLiteral(", ")));
    };
    tell(effect.restart, Words::tr("Takes effect after a rolling restart: %1."));
    tell(effect.reload, Words::tr("Takes effect without a restart: %1."));
    tell(effect.patroni, Words::tr("Takes effect in Patroni’s next HA loop: %1."));
    if (!effect.restart.isEmpty())
        f.warnings << f.effects.at(1);
    if (effect.hostRules)
        f.warn(Words::tr("All pg_hba.conf rules are replaced. Existing connections are not affected."));
    if (const QStringList keys = roleSpecificKeys(operation.changes); !keys.isEmpty())
        f.warn(Words::tr("Howdah does not try these role-specific keys first: %1.").arg(keys.join(u", ")));
    if (operation.changes.isEmpty())
        f.refused = refusal("nothing-to-do", Words::tr("there are no changes to apply"), {});
    else if (status.site
             && (operation.changes.contains(u"standby_cluster") || operation.changes.contains(u"howdah_site")))
        f.refused = refusal("site-role", Words::tr("this change would bypass the fence between the two sites"),
                            advise(Words::tr("Use %1."), {taskCommand(TaskId::SiteSwitch)}));
    else if (liveSettings({}, operation.changes).quorumCommit == QuorumCommit::On)
        f.refused = refusedQuorumCommit(status);
    return f;
}

OperationForecast forecastOf(const CancelSwitchover &, const Project &, const ClusterStatus &status)
{
    return {Words::tr("Cancel the scheduled switchover of %1").arg(status.cluster),
            {Words::tr("The leader does not change.")}};
}

OperationForecast forecastOf(const CancelRestart &operation, const Project &, const ClusterStatus &status)
{
    OperationForecast f{Words::tr("Cancel the scheduled restart of %1").arg(operation.member),
                        {Words::tr("The member keeps running.")}};
    f.refused = unseen(status, operation.member);
    return f;
}

OperationForecast forecastOf(const ReleaseSlots &operation, const Project &, const ClusterStatus &status)
{
    return releaseForecast(operation, status);
}

} // namespace

OperationForecast forecast(const Operation &operation, const Project &project, const ClusterStatus &status)
{
    return std::visit([&](const auto &one) { return forecastOf(one, project, status); }, operation);
}

} // namespace howdah
