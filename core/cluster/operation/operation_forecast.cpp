#include "core/cluster/operation/operation.h"

#include "core/base/amount.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/config/config_effect.h"
#include "core/cluster/operation/copy_estimate.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/operation/promotion_preview.h"

#include <QVersionNumber>

namespace howdah {

namespace {

/// Why nothing can be asked of that member; nullopt: it can. One that nobody tells of may be well: a busy host is slow to answer.
std::optional<Error> unseen(const ClusterStatus &status, const QString &name)
{
    const MemberStatus *member = memberOf(status, name);
    if (member == nullptr)
        return refusal(Words::tr("%1 is no member of the cluster").arg(name), {});
    if (!member->inProject)
        return notInProject(name);
    if (member->isListed())
        return std::nullopt;
    return refusal(Words::tr("Patroni on %1 gives no answer, and no other member lists it").arg(name),
                   Words::tr("see howdahctl status"));
}

QString lagText(const MemberStatus &member)
{
    return member.lag ? Words::tr("%1 bytes behind when last seen").arg(*member.lag)
                      : Words::tr("its lag is not known");
}

bool choosesSource(const MemberStatus &member)
{
    return QVersionNumber::fromString(member.patroni) >= QVersionNumber(4, 1);
}

/// The candidates for a switchover, best first: one that is not in the project could not be managed as the leader.
/// A switchover loses no WAL, so a critical difference from the leader matters more than lag.
std::vector<CandidateVerdict> switchoverVerdicts(const ClusterStatus &status)
{
    std::vector<CandidateVerdict> verdicts = candidateVerdicts(status, status.leader);
    std::erase_if(verdicts, [&](const CandidateVerdict &one) { return !memberOf(status, one.member)->inProject; });
    std::stable_partition(verdicts.begin(), verdicts.end(), [&](const CandidateVerdict &one) {
        return one.can && std::ranges::none_of(memberOf(status, one.member)->differences, &MemberDifference::critical);
    });
    return verdicts;
}

/// "pg2: tag nofailover; pg3: it is not synchronous"
QString whyNot(const std::vector<CandidateVerdict> &verdicts)
{
    QStringList reasons;
    for (const CandidateVerdict &verdict : verdicts)
        reasons << QStringLiteral("%1: %2").arg(verdict.member, verdict.reason);
    return reasons.join(QStringLiteral("; "));
}

/// A switchover loses nothing only if the leader is there to shut down cleanly.
std::optional<Error> refusedSwitchover(const ClusterStatus &status, const QString &to)
{
    if (status.leader.isEmpty())
        return refusal(Words::tr("cluster %1 has no leader to switch over from").arg(status.cluster),
                       Words::tr("a failover is what a cluster without a leader needs"));
    if (const MemberStatus *candidate = memberOf(status, to); candidate != nullptr && !candidate->inProject)
        return notInProject(to);
    return uncheckedLeader(status);
}

Error unfitCandidate(const ClusterStatus &status, const QString &to)
{
    const MemberStatus *candidate = memberOf(status, to);
    return refusal(Words::tr("%1 cannot take over: %2")
                       .arg(to, candidate == nullptr  ? Words::tr("it is no member")
                                : to == status.leader ? Words::tr("it is the leader")
                                                      : Words::tr("its state is \"%1\"").arg(candidate->state)),
                   Words::tr("name a running replica"));
}

OperationForecast forecastOf(const Switchover &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 1;
    const std::vector<CandidateVerdict> verdicts = switchoverVerdicts(status);
    const bool anyCan = !verdicts.empty() && verdicts.front().can;
    const bool isOpen =
        operation.candidate.isEmpty() && operation.at.isValid(); // Patroni chooses when the time has come
    const QString to = !operation.candidate.isEmpty() ? operation.candidate
                       : anyCan                       ? verdicts.front().member
                                                      : QString();
    const QString named = isOpen ? Words::tr("the replica that is best then") : to;
    f.title = to.isEmpty() ? Words::tr("Switch over from %1").arg(status.leader)
                           : Words::tr("Switch over from %1 to %2")
                                 .arg(status.leader.isEmpty() ? Words::tr("(no leader)") : status.leader, named);
    f.refused = refusedSwitchover(status, to);
    if (f.refused)
        return f;
    if (to.isEmpty()) {
        f.refused = refusal(verdicts.empty()
                                ? Words::tr("%1 has no replica that could take over").arg(status.cluster)
                                : Words::tr("no replica of %1 can take over: %2").arg(status.cluster, whyNot(verdicts)),
                            Words::tr("bring a replica back first"));
        return f;
    }
    const MemberStatus *candidate = memberOf(status, to);
    if (candidate == nullptr || to == status.leader || !servesIn(candidate->state)) {
        f.refused = unfitCandidate(status, to);
        return f;
    }
    if (status.paused && operation.candidate.isEmpty()) {
        f.refused = refusal(Words::tr("cluster %1 is paused: Patroni chooses nobody by itself").arg(status.cluster),
                            Words::tr("name the candidate, or resume first"));
        return f;
    }
    f.effects << (isOpen ? Words::tr("%1 is stopped cleanly; everything that it has committed reaches its successor.")
                               .arg(status.leader)
                         : Words::tr("%1 is stopped cleanly; everything that it has committed reaches %2 (%3).")
                               .arg(status.leader, to, lagText(*candidate)))
              << Words::tr("Writes fail for a few seconds, until %1 is promoted and HAProxy has seen it.").arg(named)
              << Words::tr("%1 comes back as a replica by itself.").arg(status.leader)
              << Words::tr("Open connections to the leader are closed.");
    if (const QStringList left = memberOf(status, status.leader)->ownSlots; !left.isEmpty())
        f.effects << Words::tr("Logical replication slots that stay behind: %1. Whoever reads through them has to be "
                               "set up anew. Those in postgres.slots of the project go along.")
                         .arg(left.join(QStringLiteral(", ")));
    if (!operation.at.isValid() && project.backup.type != RepositoryType::None)
        f.effects << Words::tr("A running backup gets %1 s to finish; after that, the switchover cancels it.")
                         .arg(switchoverBackupWait.count());
    addPromotionEffects(f, isOpen ? QString() : to, status);
    if (operation.at.isValid())
        f.effects << Words::tr("It happens at %1, if the cluster is healthy then.").arg(iso(operation.at));
    return f;
}

/// Whoever is off or does not answer may have what the candidate lacks.
void addAbsent(OperationForecast &f, const QString &candidate, const ClusterStatus &status)
{
    QStringList absent;
    for (const MemberStatus &member : status.members) {
        if (member.name != candidate && (!member.isListed() || !servesIn(member.state)))
            absent << member.name;
    }
    if (!absent.isEmpty())
        f.effects << Words::tr(
                         "Not seen serving, and possibly with later rows: %1. If one can come back soon, wait for it.")
                         .arg(absent.join(QStringLiteral(", ")));
}

OperationForecast forecastOf(const Failover &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 3;
    f.title = Words::tr("Fail over to %1").arg(operation.candidate);
    f.peril = {
        project.cluster,
        {{Words::tr("what the lost leader had committed and %1 has not received").arg(operation.candidate), {}}}};
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader != nullptr && servesIn(leader->state)) {
        f.refused = uncheckedLeader(status).value_or(refusal(Words::tr("%1 leads and is healthy").arg(status.leader),
                                                             Words::tr("a switchover does the same without loss")));
        return f;
    }
    const MemberStatus *candidate = memberOf(status, operation.candidate);
    if (candidate == nullptr || !servesIn(candidate->state)) {
        f.refused = refusal(Words::tr("%1 cannot take over: %2")
                                .arg(operation.candidate, candidate == nullptr
                                                              ? Words::tr("it is no member of the cluster")
                                                              : Words::tr("its state is \"%1\"").arg(candidate->state)),
                            Words::tr("name a member that runs"));
        return f;
    }
    f.effects << Words::tr(
                     "%1 becomes leader whatever it lacks: %2. What the old leader had committed beyond that is lost.")
                     .arg(candidate->name, lagText(*candidate))
              << Words::tr("If the old leader still serves somewhere, switch it off first: two leaders would diverge.")
              << Words::tr("The old leader is rewound, or made anew, when it comes back.");
    addAbsent(f, candidate->name, status);
    return f;
}

/// What the order of restarts makes of this one. Refused: it would be for nothing.
void addOrder(OperationForecast &f, const MemberStatus &member, bool onlyPending, const ClusterStatus &status)
{
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader == nullptr)
        return;
    const ReplicaRestart order = replicaRestart(member.pending, leader->pendingRestart);
    const QString why = Words::tr("a replica needs at least what its leader %1 runs with, of %2")
                            .arg(leader->name, settingsText(order.afterLeader));
    if (onlyPending && order.isInVain) {
        f.refused = refusal(Words::tr("%1 would go on waiting: %2").arg(member.name, why),
                            Words::tr("restart %1 first, then %2").arg(leader->name, member.name));
        return;
    }
    if (!order.untilReplayed.empty() && member.replayBehind.value_or(1) > 0)
        f.effects << Words::tr("It goes on waiting for another one unless it has replayed the start of %1 by "
                               "then, which lowered %2.")
                         .arg(leader->name, settingsText(order.untilReplayed));
    if (!order.afterLeader.empty())
        f.effects << Words::tr("It goes on waiting for another restart: %1. Restart %2 first.").arg(why, leader->name);
}

void addOrderOfLeader(OperationForecast &f, const MemberStatus &leader, const ClusterStatus &status)
{
    std::vector<PendingMember> replicas;
    for (const MemberStatus &member : status.members) {
        if (member.name != leader.name)
            replicas.push_back({member.name, member.pending});
    }
    const LeaderRestart order = leaderRestart(leader.pending, replicas);
    if (!order.replicasFirst.isEmpty())
        f.effects << Words::tr("Restart %1 first: a replica that allows less than its leader, of %2, stops "
                               "replaying until it is restarted.")
                         .arg(order.replicasFirst.join(Words::tr(" and ")), settingsText(order.raised));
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
        f.refused = refusal(Words::tr("%1 waits for no restart").arg(operation.member), {});
        return f;
    }
    if (operation.member == status.leader) {
        f.effects << Words::tr(
            "It is the leader: writes stop until it is back. A switchover first keeps that to a few seconds.");
        addOrderOfLeader(f, *member, status);
    } else {
        f.effects
            << Words::tr("Only %1 restarts; there is no failover. Its readers are disconnected.").arg(operation.member);
        addOrder(f, *member, operation.onlyPending, status);
        if (f.refused)
            return f;
        addStrictStop(f, operation.member, status);
    }
    if (operation.at.isValid())
        f.effects << Words::tr("It happens at %1.").arg(iso(operation.at));
    return f;
}

OperationForecast forecastOf(const RollingRestart &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    const bool all = operation.of == RollingRestart::Of::All;
    f.danger = 1;
    f.title = all ? Words::tr("Restart PostgreSQL on every member, one after another")
                  : Words::tr("Restart PostgreSQL on every replica, one after another");
    const std::vector<Operation> turns = turnsOf(operation, status);
    if (turns.empty()) {
        f.refused = refusal(operation.onlyPending ? Words::tr("nobody waits for a restart")
                                                  : Words::tr("there is no member to restart"),
                            {});
        return f;
    }
    QStringList order;
    for (const Operation &turn : turns)
        order << std::get<Restart>(turn).member;
    f.effects << Words::tr("In this order: %1.").arg(order.join(QStringLiteral(", ")))
              << Words::tr("The next one begins when the one before serves again; the first that does not ends it.");
    for (const MemberStatus &member : status.members) {
        if (!member.inProject)
            f.effects << Words::tr("%1 is not in the project and is not restarted.").arg(member.name);
    }
    if (order.contains(status.leader))
        f.effects
            << Words::tr("%1 leads: writes stop until it is back. Nobody takes over meanwhile.").arg(status.leader);
    else if (const OperationForecast first = forecastOf(std::get<Restart>(turns.front()), project, status);
             first.refused)
        f.refused = first.refused;
    return f;
}

OperationForecast forecastOf(const Reload &operation, const Project &, const ClusterStatus &status)
{
    OperationForecast f{Words::tr("Reload the configuration of %1").arg(operation.member),
                        {Words::tr("Settings that need no restart take effect; nothing is interrupted.")}};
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
        loss.facts << Words::tr("left behind on timeline %1: what was written there last may exist nowhere else")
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
        return refusal(
            Words::tr("Patroni %1 on %2 copies from where the configuration says").arg(member.patroni, member.name),
            Words::tr("it can be told to copy from the leader since version 4.1"));
    if (operation.overwrite)
        return std::nullopt;
    if (operation.fromLeader)
        return refusal(
            Words::tr("Patroni can be told to copy from the leader only when the copy overwrites the old data"),
            Words::tr("let it overwrite them, or let the configuration say from where"));
    if (member.dataDirectory.isEmpty())
        return refusal(Words::tr("%1 has no data that can be read, so there is nothing to keep").arg(member.name),
                       Words::tr("let the copy overwrite what is there"));
    // A program that copies goes on without its Patroni, and would write into the next copy.
    if (member.state == QLatin1String("creating replica"))
        return refusal(Words::tr("%1 is being copied at this moment").arg(member.name),
                       Words::tr("wait for it, or let another copy overwrite what it has"));
    const qint64 needed = lastBackupSize(status);
    if (member.freeBesideData && *member.freeBesideData <= needed)
        return refusal(Words::tr("%1 has no room for a copy of %2 beside the old data: %3 are free")
                           .arg(member.name, bytesText(needed), bytesText(*member.freeBesideData)),
                       Words::tr("make room, or let the copy overwrite the old data"));
    if (status.paused)
        return refusal(Words::tr("the cluster is paused, and Patroni copies to no empty directory until it is resumed"),
                       Words::tr("resume it first, or let the copy overwrite the old data"));
    return std::nullopt;
}

OperationForecast forecastOf(const Reinitialize &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 2;
    f.title = Words::tr("Copy %1 anew").arg(operation.member);
    if (operation.member == status.leader) {
        f.refused = refusal(Words::tr("%1 is the leader: its data is the cluster's").arg(operation.member),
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
        f.refused = refusal(Words::tr("there is no leader to copy from"), {});
        return f;
    }
    f.refused = refusedCopy(operation, *member, status);
    if (f.refused)
        return f;
    const bool fromBackup =
        !operation.fromLeader && project.backup.type != RepositoryType::None && project.backup.replicasFromBackup;
    const QString source =
        fromBackup ? Words::tr("the backup repository, else from %1").arg(status.leader) : status.leader;
    if (operation.overwrite) {
        f.effects << Words::tr("The data of %1 is removed by Patroni and copied anew, from %2.")
                         .arg(operation.member, source);
        f.peril = {operation.member, {lossOf(*member, status)}};
    } else {
        f.effects << Words::tr("The data of %1 is copied anew, from %2. The old data stay beside it as "
                               "%3.before-copy-<time>, until you remove them.")
                         .arg(operation.member, source, member->dataDirectory);
    }
    f.effects << copyEstimate(status).text
              << Words::tr("Until that is done %1 can neither serve readers nor take over.").arg(operation.member);
    addStrictStop(f, operation.member, status);
    return f;
}

OperationForecast forecastOf(const Pause &, const Project &, const ClusterStatus &status)
{
    OperationForecast f{Words::tr("Pause automatic failover of %1").arg(status.cluster),
                        {Words::tr("If %1 dies, nobody takes over until you resume.").arg(status.leader)},
                        1};
    if (status.paused)
        f.refused = refusal(Words::tr("cluster %1 is paused already").arg(status.cluster), {});
    return f;
}

OperationForecast forecastOf(const Resume &, const Project &, const ClusterStatus &status)
{
    OperationForecast f{
        Words::tr("Resume automatic failover of %1").arg(status.cluster),
        {Words::tr(
            "Patroni takes over again: it starts members that are stopped, and elects a leader if there is none.")}};
    if (!status.paused)
        f.refused = refusal(Words::tr("cluster %1 is not paused").arg(status.cluster), {});
    return f;
}

OperationForecast forecastOf(const PatchConfig &operation, const Project &, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 1;
    f.title = Words::tr("Change the dynamic configuration of %1").arg(status.cluster);
    f.effects << Words::tr("Every member takes it over within loop_wait seconds.");
    const ConfigEffect effect = configEffect(operation.changes);
    const auto tell = [&](const QStringList &settings, const QString &sentence) {
        if (!settings.isEmpty())
            f.effects << sentence.arg(settings.join(QStringLiteral(", ")));
    };
    tell(effect.restart, Words::tr("Waits for a restart of each member, which you choose: %1."));
    tell(effect.reload, Words::tr("Takes effect without a restart: %1."));
    tell(effect.patroni, Words::tr("Patroni itself goes by it from its next look on: %1."));
    if (effect.hostRules)
        f.effects << Words::tr("The rules that let clients in are replaced as a whole; whoever is connected stays so.");
    if (operation.changes.isEmpty())
        f.refused = refusal(Words::tr("nothing would change"), {});
    return f;
}

OperationForecast forecastOf(const CancelSwitchover &, const Project &, const ClusterStatus &status)
{
    return {Words::tr("Cancel the scheduled switchover of %1").arg(status.cluster), {Words::tr("The leader stays.")}};
}

OperationForecast forecastOf(const CancelRestart &operation, const Project &, const ClusterStatus &status)
{
    OperationForecast f{Words::tr("Cancel the scheduled restart of %1").arg(operation.member),
                        {Words::tr("It keeps running.")}};
    f.refused = unseen(status, operation.member);
    return f;
}

} // namespace

void addStrictStop(OperationForecast &f, const QString &replica, const ClusterStatus &status)
{
    if (!stopsWrites(status, replica))
        return;
    f.danger = std::max(f.danger, 2);
    f.effects << Words::tr("Nothing can be written until then: the synchronous mode is strict, and there is no other "
                           "replica.");
}

Operation decided(const Operation &operation, const ClusterStatus &status)
{
    const auto *switchover = std::get_if<Switchover>(&operation);
    if (switchover == nullptr || !switchover->candidate.isEmpty() || switchover->at.isValid() || status.paused)
        return operation;
    const std::vector<CandidateVerdict> verdicts = switchoverVerdicts(status);
    return verdicts.empty() || !verdicts.front().can ? operation : Switchover{verdicts.front().member};
}

OperationForecast forecast(const Operation &operation, const Project &project, const ClusterStatus &status)
{
    return std::visit([&](const auto &one) { return forecastOf(one, project, status); }, operation);
}

} // namespace howdah
