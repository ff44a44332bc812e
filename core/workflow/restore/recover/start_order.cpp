#include "core/workflow/restore/recover/start_order.h"

#include "core/cluster/operation/operation_parts.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/recover/cut_restore.h"
#include "core/workflow/restore/recover/member_faults.h"

#include <algorithm>

namespace howdah {

namespace {

QString reasonFirst(const MemberFound &newest, const std::vector<const MemberFound *> &order)
{
    if (newest.recovering)
        return Words::tr("this member has the restored data directory (%1)").arg(text(*newest.position));
    if (order.size() < 2)
        return Words::tr("this is the only member with readable cluster data (%1)").arg(text(*newest.position));
    const MemberFound &next = *order[1];
    if (*newest.position == *next.position)
        return Words::tr("this member has the same WAL position as %2 (%1); no member is further ahead")
            .arg(text(*newest.position), next.name);
    return Words::tr("this member has the newest data (%1); %2 has the next newest (%3)")
        .arg(text(*newest.position), next.name, text(*next.position));
}

RecoveryStep starting(const MemberFound &member, const QString &reason)
{
    return {RecoveryAct::StartPatroni, member.name, Words::tr("Start Patroni on %1").arg(member.name), reason,
            member.data == DataFound::Renamed ? member.dataDirectory : QString()};
}

RecoveryStep awaiting(const MemberFound &member)
{
    return {RecoveryAct::AwaitMember, member.name, Words::tr("Wait for %1 to rejoin as a replica").arg(member.name),
            Words::tr("the member catches up, is rewound, or is reinitialized from the leader")};
}

bool hasNoData(const MemberFound &member)
{
    return member.data == DataFound::Empty || member.data == DataFound::Absent || member.data == DataFound::Renamed;
}

/// A restore takes away a member's data and keeps it from starting with its host until there is a backup to copy them from: those from
/// before lead to what was left behind. After an in-place restore, no previous data is overwritten before that backup either.
bool awaitsBackup(const RecoveryLook &look, const MemberFound &member)
{
    return (look.copiesBackups || member.renamedTo.endsWith(inPlaceMark)) && !member.patroniEnabled
           && hasNoData(member);
}

/// The members besides the newest one whose Patroni is stopped or started before there is a leader.
struct Election {
    QStringList stopped;
    QStringList started;
};

/// The others, when there is a leader.
void addFollowers(const RecoveryLook &look, const QString &first, const QString &identifier, const Election &election,
                  RecoveryPicture &picture)
{
    std::vector<RecoveryStep> waits;
    bool isBackedUp = false;
    for (const MemberFound &member : look.members) {
        const bool isOff = member.isOff() || election.stopped.contains(member.name);
        if (member.name == first || !member.answered() || !member.hasUnit || !isOff)
            continue;
        if (election.started.contains(member.name)) {
            waits.push_back(awaiting(member));
            continue;
        }
        if (awaitsBackup(look, member) && !isBackedUp) {
            picture.steps.push_back({RecoveryAct::BackUp, first, Words::tr("Take a full backup"),
                                     Words::tr("%1 has no data and is disabled, as after an interrupted restore; older "
                                               "backups could recover it to the abandoned timeline")
                                         .arg(member.name)});
            isBackedUp = true;
        }
        addRejoinSteps(member, first, picture.steps);
        if (member.holds(identifier))
            picture.steps.push_back(starting(member, Words::tr("it rejoins as a replica")));
        else if (hasNoData(member))
            picture.steps.push_back(
                starting(member, Words::tr("this member has no data and must be initialized from the leader, so it "
                                           "starts only after a leader is elected")));
        else
            continue;
        waits.push_back(awaiting(member));
    }
    picture.steps.insert(picture.steps.end(), waits.begin(), waits.end());
}

/// In synchronous mode, Patroni promotes a replica only with the votes of the other standbys, or promotes one of them. They start once the
/// newest member runs, so that none can be elected in ignorance of it.
void addOtherStandbys(const RecoveryLook &look, const std::vector<const MemberFound *> &order, Election &election,
                      RecoveryPicture &picture)
{
    const MemberFound &newest = *order.front();
    if (!look.isSynchronous || newest.led() || newest.recovering)
        return;
    for (const MemberFound *member : order) {
        if (member == &newest || member->position->timeline != newest.position->timeline || !member->hasUnit
            || !(member->isOff() || election.stopped.contains(member->name)))
            continue;
        if (election.started.isEmpty())
            picture.steps.push_back({RecoveryAct::AwaitServer, newest.name,
                                     Words::tr("Wait for PostgreSQL on %1").arg(newest.name),
                                     Words::tr("the other members must be able to compare their data with it")});
        picture.steps.push_back(starting(*member, Words::tr("in synchronous mode, the election needs this member")));
        election.started << member->name;
    }
}

Election addLeaderSteps(const RecoveryLook &look, const std::vector<const MemberFound *> &order,
                        RecoveryPicture &picture)
{
    const MemberFound &newest = *order.front();
    Election election;
    if (newest.isOff()) {
        for (const MemberFound &member : look.members) {
            if (member.answered() && member.patroniRuns && member.hasUnit) {
                picture.steps.push_back(
                    {RecoveryAct::StopPatroni, member.name, Words::tr("Stop Patroni on %1").arg(member.name),
                     Words::tr("this member could be elected before %1, whose data is at least as recent")
                         .arg(newest.name)});
                election.stopped << member.name;
            }
        }
    }
    picture.steps.insert(picture.steps.end(), picture.etcd.first.begin(), picture.etcd.first.end());
    if (newest.isOff()) {
        const std::vector<RecoveryStep> opening = openRestored(newest);
        picture.steps.insert(picture.steps.end(), opening.begin(), opening.end());
        picture.steps.push_back(starting(newest, reasonFirst(newest, order)));
    }
    addOtherStandbys(look, order, election, picture);
    const bool isCopied = std::any_of(look.members.begin(), look.members.end(), [](const MemberFound &member) {
        return member.answered() && member.hasUnit && member.isOff() && hasNoData(member);
    });
    if (!picture.steps.empty() || isCopied)
        picture.steps.push_back({RecoveryAct::AwaitLeader, newest.name,
                                 election.started.isEmpty()
                                     ? Words::tr("Wait for %1 to become the leader").arg(newest.name)
                                     : Words::tr("Wait for a leader"),
                                 Words::tr("no other member is started until a leader is elected")});
    return election;
}

} // namespace

void addStartSteps(const RecoveryLook &look, const std::vector<const MemberFound *> &order, const QString &identifier,
                   RecoveryPicture &picture)
{
    Election election;
    if (look.leader.isEmpty())
        election = addLeaderSteps(look, order, picture);
    else
        picture.steps = picture.etcd.first;
    picture.steps.insert(picture.steps.end(), picture.etcd.later.begin(), picture.etcd.later.end());
    addFollowers(look, look.leader.isEmpty() ? picture.newest : look.leader, identifier, election, picture);
}

} // namespace howdah
