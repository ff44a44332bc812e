#include "core/workflow/restore/recover/cut_restore.h"

#include "core/cluster/operation/operation_parts.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"

#include <algorithm>

namespace howdah {

namespace {

/// Once it was opened, the copy has a younger timeline than the data that were renamed for it.
bool standsCopy(const RecoveryLook &look)
{
    int timeline = 0;
    for (const MemberFound &member : look.members) {
        if (member.data == DataFound::Renamed && member.position)
            timeline = std::max(timeline, member.position->timeline);
    }
    return std::any_of(look.members.begin(), look.members.end(), [&](const MemberFound &member) {
        return member.data == DataFound::Cluster
               && (member.recovering || (member.position && member.position->timeline > timeline));
    });
}

} // namespace

std::optional<Error> refusedCutRestore(const RecoveryLook &look)
{
    bool isAnyRenamed = false;
    QStringList unseen;
    for (const MemberFound &member : look.members) {
        if (member.data == DataFound::Renamed)
            isAnyRenamed = true;
        else if (member.data != DataFound::Cluster && !member.hasWorkingCopy)
            unseen << member.name;
    }
    if (!look.leader.isEmpty() || !isAnyRenamed || unseen.isEmpty() || standsCopy(look))
        return std::nullopt;
    return refusal("restore-interrupted",
                   Words::tr("a restore was interrupted, and the restored data directory may be in use on %1, whose "
                             "data could not be inspected")
                       .arg(unseen.join(QStringLiteral(", "))),
                   Words::tr("power on that host, mount its disk, and try again. If the host is permanently lost, "
                             "restore from the repository (pgbackrest restore); the members’ previous data directories "
                             "may not start, because the WAL history has moved on without them"));
}

std::vector<RecoveryStep> settleCutRestore(RecoveryLook &look)
{
    std::vector<RecoveryStep> steps;
    if (!look.leader.isEmpty())
        return steps;
    const bool goesBack = !standsCopy(look);
    for (MemberFound &member : look.members) {
        if (member.data == DataFound::Renamed && !member.position)
            member.data = DataFound::Unreadable; // they may be the newest
        const bool getsBack = goesBack && member.data == DataFound::Renamed;
        if (member.patroniRuns && (getsBack || member.recovering)) {
            steps.push_back({RecoveryAct::StopPatroni, member.name, Words::tr("Stop Patroni on %1").arg(member.name),
                             Words::tr("the member’s data directory must be prepared first")});
            member.patroniRuns = false;
        }
        if (!getsBack)
            continue;
        member.data = DataFound::Cluster;
        steps.push_back(
            {RecoveryAct::PutDataBack, member.name,
             Words::tr("Move the previous data directory back on %1").arg(member.name),
             Words::tr("a restore was interrupted before the restored data directory replaced the previous one"),
             member.dataDirectory, member.renamedTo});
    }
    return steps;
}

QString meaningOfCutRestore(const std::vector<RecoveryStep> &settling, const MemberFound &newest)
{
    if (newest.recovering)
        return Words::tr("The data directory of %1 was restored, but PostgreSQL has not been started on it yet. The "
                         "cluster continues from the recovery target of that restore.")
            .arg(newest.name);
    const bool goesBack = std::any_of(settling.begin(), settling.end(),
                                      [](const RecoveryStep &step) { return step.act == RecoveryAct::PutDataBack; });
    return goesBack ? Words::tr("A restore was interrupted before it changed any data. The cluster continues with its "
                                "previous data, and you can run the same restore again.")
                    : QString();
}

void addRejoinSteps(const MemberFound &member, const QString &leader, std::vector<RecoveryStep> &steps)
{
    if (member.hasWorkingCopy)
        steps.push_back({RecoveryAct::DiscardData, member.name,
                         Words::tr("Remove %2 on %1").arg(member.name, workingCopy(member.dataDirectory)),
                         Words::tr("an interrupted restore has left it, and reinitializing the member needs its space"),
                         member.dataDirectory});
    if (member.data != DataFound::Renamed)
        return;
    if (std::ranges::none_of(steps, [](const RecoveryStep &step) { return step.act == RecoveryAct::Checkpoint; }))
        steps.push_back({RecoveryAct::Checkpoint, leader, Words::tr("Run a checkpoint on %1").arg(leader),
                         Words::tr("pg_rewind reads the new timeline from the control file")});
    steps.push_back({RecoveryAct::RewindMember, member.name, Words::tr("Rewind %1 and start it").arg(member.name),
                     member.renamedTo.endsWith(inPlaceMark)
                         ? Words::tr("pg_rewind overwrites its previous data")
                         : Words::tr("pg_rewind runs on a copy of its previous data"),
                     member.dataDirectory, member.renamedTo, leader});
}

std::vector<Loss> overwrittenData(const std::vector<RecoveryStep> &steps)
{
    std::vector<Loss> losses;
    for (const RecoveryStep &step : steps) {
        if (step.act == RecoveryAct::RewindMember && step.renamedTo.endsWith(inPlaceMark))
            losses.push_back(
                {Words::tr("the data that %1 had before the in-place restore").arg(step.host), {step.renamedTo}});
    }
    return losses;
}

std::vector<RecoveryStep> openRestored(const MemberFound &member)
{
    if (!member.recovering)
        return {};
    return {{RecoveryAct::EndRecovery, member.name,
             Words::tr("Finish recovery of the restored data directory on %1").arg(member.name),
             Words::tr("otherwise Patroni would replay WAL past the recovery target"), member.dataDirectory},
            {RecoveryAct::ForgetPosition,
             {},
             Words::tr("Clear the last leader position from etcd"),
             Words::tr("Patroni does not promote a member that is behind that position")}};
}

} // namespace howdah
