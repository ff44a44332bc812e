#include "core/workflow/restore/recover/recovery_picture.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/downtime.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/held_election.h"
#include "core/plan/context.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/recover/cut_restore.h"
#include "core/workflow/restore/recover/diverged.h"
#include "core/workflow/restore/recover/failing_settings.h"
#include "core/workflow/restore/recover/found_text.h"
#include "core/workflow/restore/recover/held_lock.h"
#include "core/workflow/restore/recover/member_faults.h"
#include "core/workflow/restore/recover/start_order.h"

#include <QJsonArray>

#include <algorithm>
#include <tuple>

namespace howdah {

namespace {

/// Which data is the cluster's: what etcd says, else the leader, else what most members hold. "" = a draw, or nobody has any.
QString systemIdentifierOf(const RecoveryLook &look)
{
    if (look.keys && !look.keys->initialize.isEmpty())
        return look.keys->initialize;
    if (const MemberFound *leader = look.member(look.leader); leader != nullptr && !leader->systemIdentifier.isEmpty())
        return leader->systemIdentifier;
    QMap<QString, int> held;
    for (const MemberFound &member : look.members) {
        if (member.data == DataFound::Cluster)
            ++held[member.systemIdentifier];
    }
    QString most;
    for (auto it = held.cbegin(); it != held.cend(); ++it) {
        if (most.isEmpty() || *it > held.value(most))
            most = it.key();
    }
    const auto draws = std::count_if(held.cbegin(), held.cend(), [&](int count) { return count == held.value(most); });
    return draws == 1 ? most : QString();
}

/// Ahead of another: farther, and of two at the same place the one that led.
bool isAhead(const MemberFound &a, const MemberFound &b, const RecoveryLook &look)
{
    const auto rank = [&](const MemberFound &member) {
        return std::tuple(*member.position, member.led(), look.keys && look.keys->leader == member.name);
    };
    return rank(a) > rank(b);
}

/// Those that hold the cluster's data, the newest first.
std::vector<const MemberFound *> byAge(const RecoveryLook &look, const QString &identifier)
{
    std::vector<const MemberFound *> members;
    for (const MemberFound &member : look.members) {
        if (member.holds(identifier) && (member.hasUnit || member.patroniRuns))
            members.push_back(&member);
    }
    std::stable_sort(members.begin(), members.end(),
                     [&](const MemberFound *a, const MemberFound *b) { return isAhead(*a, *b, look); });
    return members;
}

/// Whom the others follow: who leads, or goes first.
QString leadingIn(const RecoveryLook &look, const RecoveryPicture &picture)
{
    return look.leader.isEmpty() ? picture.newest : look.leader;
}

void addUnknown(const RecoveryPicture &picture, const MemberFound &newest, QStringList &effects)
{
    for (const QString &name : picture.unknown)
        effects << Words::tr(
                       "The state of %1 is unknown, and it may have newer data than %2. If you continue without it, "
                       "any changes it has after %3 are lost: it is rewound or reinitialized when it rejoins.")
                       .arg(name, newest.name, text(*newest.position));
}

/// Members whose data could be read, and whose WAL could not: nobody knows that they are behind the newest.
std::vector<const MemberFound *> unreadBeside(const RecoveryLook &look, const QString &newest)
{
    std::vector<const MemberFound *> members;
    const MemberFound *first = look.member(newest);
    for (const MemberFound &member : look.members) {
        if (first != nullptr && &member != first && !member.isExact && member.holds(first->systemIdentifier))
            members.push_back(&member);
    }
    return members;
}

void addUnread(const RecoveryLook &look, const MemberFound &newest, QStringList &effects)
{
    for (const MemberFound *member : unreadBeside(look, newest.name))
        effects << Words::tr(
                       "The WAL on %1 could not be read to the end, so it may have newer data than %2. Check again, in "
                       "case its disk was only slow. If you continue, any changes on %1 after %3 are lost.")
                       .arg(member->name, newest.name, text(*newest.position));
}

QString summaryWithoutSteps(const RecoveryLook &look, const RecoveryPicture &picture)
{
    QStringList sentences = memberFaults(look);
    if (!look.leader.isEmpty())
        sentences.prepend((sentences.isEmpty() ? Words::tr("%1 is the leader; there is nothing to recover.")
                                               : Words::tr("%1 is the leader, and no service needs to be started."))
                              .arg(look.leader));
    else if (!picture.unknown.isEmpty())
        sentences << Words::tr("Could not read the data on %1, which may be the newest. If Patroni does not elect a "
                               "leader, bring %1 back online before you consider a failover.")
                         .arg(picture.unknown.join(QStringLiteral(", ")));
    else if (!sentences.isEmpty())
        sentences << advise(Words::tr("Patroni may still elect another member: see %1."),
                            {taskCommand(TaskId::Status)});
    else
        sentences << advise(Words::tr("All required services are running, and Patroni will elect a leader "
                                      "automatically. Wait, then check with %1."),
                            {taskCommand(TaskId::Status)});
    return sentences.join(QLatin1Char(' '));
}

QString summaryOf(const RecoveryLook &look, const RecoveryPicture &picture)
{
    switch (picture.verdict) {
    case RecoveryVerdict::Nothing:
    case RecoveryVerdict::Heals: return summaryWithoutSteps(look, picture);
    case RecoveryVerdict::Start: {
        if (look.fullEtcd && look.hasQuorum())
            return Words::tr(
                "etcd is out of space and rejects writes, so no leader can be elected. Recovery can free space.");
        if (QString settings = settingsSummary(look, picture); !settings.isEmpty())
            return settings;
        if (!look.leader.isEmpty())
            return Words::tr("%1 is the leader; the other members can be brought back online.").arg(look.leader);
        const MemberFound *newest = look.member(picture.newest);
        if (newest != nullptr && newest->recovering)
            return Words::tr("The cluster has no leader; %1 has the restored data directory and is started first.")
                .arg(picture.newest);
        return (picture.unknown.isEmpty()
                    ? Words::tr("The cluster has no leader; %1 has the newest data and is started first.")
                    : Words::tr(
                        "The cluster has no leader; %1 has the newest data that could be read and is started first."))
            .arg(picture.newest);
    }
    case RecoveryVerdict::EtcdLost:
        return picture.etcd.verdict == EtcdVerdict::AllLost
                   ? Words::tr("No etcd member has data, so etcd is recreated empty; %1 has the newest PostgreSQL data "
                               "and is started first.")
                         .arg(picture.newest)
                   : Words::tr(
                         "etcd has lost quorum: %1 of %2 members remain. The etcd cluster can be rebuilt from %3.")
                         .arg(picture.etcd.surviving.size())
                         .arg(look.voters.size())
                         .arg(picture.etcd.survivor);
    case RecoveryVerdict::Restore:
    case RecoveryVerdict::Refused: break;
    }
    return picture.forecast.refused ? picture.forecast.refused->what : QString();
}

bool etcdIsLost(const RecoveryPicture &picture)
{
    return picture.etcd.verdict == EtcdVerdict::QuorumLost || picture.etcd.verdict == EtcdVerdict::AllLost;
}

bool anyData(const RecoveryLook &look)
{
    return std::any_of(look.members.begin(), look.members.end(),
                       [](const MemberFound &member) { return member.data == DataFound::Cluster; });
}

std::optional<Error> refusedFor(const RecoveryLook &look, const RecoveryPicture &picture, const QString &identifier)
{
    if (std::optional<Error> unmounted = refusedUnmountedDisk(look))
        return unmounted;
    if (picture.etcd.refused)
        return picture.etcd.refused;
    const bool anybody =
        std::any_of(look.members.begin(), look.members.end(), [](const MemberFound &one) { return one.answered(); });
    if (!anybody)
        return Error{ErrorKind::Connect, Words::tr("could not read the state of any cluster member"),
                     Words::tr("power on the hosts, then try again"),
                     look.members.empty() ? QString() : look.members.front().silence};
    if (identifier.isEmpty() && anyData(look))
        return refusal(
            "foreign-data",
            Words::tr("the members have different system identifiers, and Howdah cannot determine which one belongs to "
                      "this cluster"),
            Words::tr("compare the system identifiers above, move the wrong data directory aside, then try again"));
    QStringList lockedOut;
    for (const MemberFound &member : look.members) {
        if (!member.portTaker.isEmpty())
            lockedOut << Words::tr("%1 on %2").arg(member.portTaker, member.name);
    }
    // Without a quorum of etcd nothing can be deployed: that comes first.
    if (look.leader.isEmpty() && !lockedOut.isEmpty() && !etcdIsLost(picture))
        return refusal("port-in-use",
                       Words::tr("the members cannot start because another server is using their port: %1")
                           .arg(lockedOut.join(QStringLiteral(", "))),
                       advise(Words::tr("run %1. The plan identifies the conflicting server; if it is Debian’s default "
                                        "cluster, it is stopped and disabled at boot, and its data is kept"),
                              {taskCommand(TaskId::Deploy)}));
    if (look.leader.isEmpty() && picture.newest.isEmpty())
        return refusal("data-missing", Words::tr("the cluster’s data was not found on any reachable member"),
                       Words::tr("mount the data disk, or bring the other members back online; starting now would "
                                 "initialize an empty cluster. If all data is lost, restore from backup first"));
    return std::nullopt;
}

/// Everything runs, and nobody will ever lead. One that is newer and off goes first, which ends it, too.
std::optional<Error> refusedHeldElection(const RecoveryLook &look, const std::vector<const MemberFound *> &order,
                                         const RecoveryPicture &picture)
{
    if (!look.leader.isEmpty() || order.empty() || order.front()->isOff()
        || picture.etcd.verdict != EtcdVerdict::Serves)
        return std::nullopt;
    std::vector<Contender> contenders;
    QStringList missing = picture.unknown;
    for (const MemberFound *member : order) {
        if (member->patroniRuns && member->postgresRuns)
            contenders.push_back({member->name, member->position->timeline, member->position->lsn});
        else
            missing << member->name;
    }
    const std::optional<HeldElection> held = heldElection(contenders, look.keys ? look.keys->timeline : 0);
    if (!held)
        return std::nullopt;
    return refusal("no-candidate", Words::tr("no member will be promoted automatically: %1").arg(causeOf(*held)),
                   wayOutOf(*held, missing));
}

/// Nobody is promoted by himself while it is paused.
void notePause(const RecoveryLook &look, RecoveryPicture &picture)
{
    if (!look.paused || !look.leader.isEmpty())
        return;
    if (picture.steps.empty() && !picture.forecast.refused)
        picture.forecast.refused = refusal(
            "cluster-paused", Words::tr("the cluster is paused, so Patroni does not start or promote any member"),
            advise(Words::tr("run %1, then try again"), {taskCommand(TaskId::Resume)}));
    else
        picture.forecast.effects << advise(Words::tr("The cluster is paused, so Patroni does not promote any member "
                                                     "automatically. Run %1 when Patroni is running again."),
                                           {taskCommand(TaskId::Resume)});
}

void addFound(const RecoveryLook &found, RecoveryPicture &picture)
{
    for (const MemberFound &member : found.members)
        picture.found << describe(member);
    for (const VoterFound &voter : found.voters)
        picture.found << describe(voter);
}

void addDoubtful(const RecoveryLook &look, const QString &identifier, RecoveryPicture &picture)
{
    for (const MemberFound &member : look.members) {
        if (!member.answered() || member.data == DataFound::Unreadable)
            picture.unknown << member.name;
        else if (member.data == DataFound::Cluster && !identifier.isEmpty() && member.systemIdentifier != identifier)
            picture.strangers << member.name;
    }
}

void addMeaning(const RecoveryLook &look, const std::vector<const MemberFound *> &order, const QString &identifier,
                RecoveryPicture &picture)
{
    QStringList &effects = picture.forecast.effects;
    effects << picture.etcd.meaning << memberFaults(look);
    if (!picture.newest.isEmpty()) {
        addUnknown(picture, *order.front(), effects);
        addUnread(look, *order.front(), effects);
    }
    for (const Diverged &member : divergedFrom(look, leadingIn(look, picture)))
        effects << describe(member);
    if (look.keys && look.keys->initialize.isEmpty() && anyData(look) && look.leader.isEmpty())
        effects << Words::tr("etcd is healthy but has no keys for this cluster. Patroni recreates them from the first "
                             "member that starts.");
    for (const QString &name : picture.strangers)
        effects << Words::tr("%1 will not be started, because its data belongs to another cluster (system identifier "
                             "%2, expected %3).")
                       .arg(name, look.member(name)->systemIdentifier, identifier);
    if (etcdIsLost(picture))
        effects
            << (look.leader.isEmpty() ? Words::tr(
                    "Until etcd is available again, the cluster has no leader and PostgreSQL is read-only or stopped.")
                                      : Words::tr("%1 remains the leader during the recovery.").arg(look.leader));
}

/// What may be lost by going on without those who could not be read, and what is by rewinding those who went another way.
std::vector<Loss> lossesOf(const RecoveryLook &look, const RecoveryPicture &picture)
{
    std::vector<Loss> losses = overwrittenData(picture.steps);
    if (etcdIsLost(picture))
        losses.push_back(
            {picture.etcd.survivor.isEmpty()
                 ? Words::tr("all data stored in etcd")
                 : Words::tr("etcd changes that the member on %1 has not received").arg(picture.etcd.survivor),
             picture.etcd.meaning.mid(0, 1), false});
    if (look.leader.isEmpty()) {
        for (const QString &name : picture.unknown)
            losses.push_back(
                {Words::tr("any commits that exist only on %1, whose data could not be read").arg(name), {}});
        for (const MemberFound *member : unreadBeside(look, picture.newest))
            losses.push_back({Words::tr("any commits that exist only on %1, whose WAL could not be read to the end")
                                  .arg(member->name),
                              {}});
    }
    // Beside a leader, one whose Patroni runs is rewound without us.
    for (const Diverged &diverged : divergedFrom(look, leadingIn(look, picture))) {
        if (look.leader.isEmpty() || diverged.member->isOff())
            losses.push_back(lossOf(diverged));
    }
    return losses;
}

void noteSynchronousMode(const Project &project, const RecoveryLook &look, RecoveryPicture &picture)
{
    OperationForecast &forecast = picture.forecast;
    if (picture.steps.empty() && !forecast.refused && !look.awaited.isEmpty())
        forecast.refused =
            refusal("no-candidate",
                    Words::tr("no member will be promoted automatically: %1").arg(awaitedMembersCause(look.awaited)),
                    awaitedMembersAdvice(look.awaited));
    if (look.leader.isEmpty() && !picture.steps.empty())
        forecast.warn(strictModeWarnings(project));
}

RecoveryVerdict verdictOf(const RecoveryLook &look, const RecoveryPicture &picture)
{
    if (picture.forecast.refused)
        return RecoveryVerdict::Refused;
    if (picture.steps.empty())
        return look.leader.isEmpty() ? RecoveryVerdict::Heals : RecoveryVerdict::Nothing;
    return etcdIsLost(picture) ? RecoveryVerdict::EtcdLost : RecoveryVerdict::Start;
}

} // namespace

RecoveryPicture recoveryPicture(const Project &project, const RecoveryLook &found)
{
    RecoveryPicture picture;
    RecoveryLook look = found;
    const std::vector<RecoveryStep> settling = settleCutRestore(look);
    picture.etcd = etcdPicture(look);
    const QString identifier = systemIdentifierOf(look);
    addFound(found, picture);
    addDoubtful(look, identifier, picture);

    const std::vector<const MemberFound *> order = byAge(look, identifier);
    if (look.leader.isEmpty() && !order.empty())
        picture.newest = order.front()->name;
    OperationForecast &forecast = picture.forecast;
    forecast.title = Words::tr("Recover cluster %1").arg(project.cluster);
    forecast.refused = project.isForeign() ? refusalOfForeign(project) : refusedCutRestore(found);
    if (!forecast.refused)
        forecast.refused = refusedFor(look, picture, identifier);
    if (!forecast.refused)
        forecast.refused = refusedHeldElection(look, order, picture);
    if (!forecast.refused) {
        addStartSteps(look, order, identifier, picture);
        addSettingsSteps(look, picture);
        picture.steps.insert(picture.steps.begin(), settling.begin(), settling.end());
        const QString meaning = picture.newest.isEmpty() ? QString() : meaningOfCutRestore(settling, *order.front());
        if (!meaning.isEmpty())
            forecast.effects << meaning;
        if (!picture.newest.isEmpty() && order.front()->recovering)
            forecast.warn(
                Words::tr("The cluster lacks the commits after the recovery target of the interrupted restore."));
        addMeaning(look, order, identifier, picture);
        notePause(look, picture);
        if (picture.steps.empty() && !forecast.refused)
            forecast.refused = refusedWaiting(look, order);
        noteSynchronousMode(project, look, picture);
    }

    picture.verdict = verdictOf(look, picture);
    if (!picture.steps.empty())
        forecast.peril = {project.cluster, lossesOf(look, picture)};
    forecast.danger = picture.steps.empty() ? 0 : forecast.peril.isNone() ? 1 : 3;
    picture.summary = summaryOf(look, picture);
    heedLeaderLock(project, look, picture);
    forecast.warnings = forecast.effects;
    if (look.leader.isEmpty())
        forecast.downtime = Words::tr("Writes resume when a member has become the leader");
    return picture;
}

} // namespace howdah
