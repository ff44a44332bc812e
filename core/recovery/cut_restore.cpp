#include "core/recovery/cut_restore.h"

#include "core/cluster/operation/operation_parts.h"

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
        else if (member.data != DataFound::Cluster)
            unseen << member.name;
    }
    if (!look.leader.isEmpty() || !isAnyRenamed || unseen.isEmpty() || standsCopy(look))
        return std::nullopt;
    return refusal(
        Words::tr("a restore was cut short, and its copy may lead on %1, whose data cannot be seen")
            .arg(unseen.join(QStringLiteral(", "))),
        Words::tr(
            "switch that host on, mount its disk, and look again. If it is lost for good, bring the data back from "
            "the repository (pgbackrest restore): what the members had may not start, as the log has gone on "
            "without it"));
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
                             Words::tr("its data come first")});
            member.patroniRuns = false;
        }
        if (!getsBack)
            continue;
        member.data = DataFound::Cluster;
        steps.push_back({RecoveryAct::PutDataBack, member.name,
                         Words::tr("Rename the data of %1 back").arg(member.name),
                         Words::tr("a restore was cut short before its copy took their place"), member.dataDirectory,
                         member.renamedTo});
    }
    return steps;
}

QString meaningOfCutRestore(const std::vector<RecoveryStep> &settling, const MemberFound &newest)
{
    if (newest.recovering)
        return Words::tr(
                   "The data of %1 were restored, and no server has opened them yet. The cluster goes on as of the "
                   "moment of that restore.")
            .arg(newest.name);
    const bool goesBack = std::any_of(settling.begin(), settling.end(),
                                      [](const RecoveryStep &step) { return step.act == RecoveryAct::PutDataBack; });
    return goesBack
               ? Words::tr("A restore was cut short before it changed any data. The cluster goes on as it was, and the "
                           "same restore can be asked for again.")
               : QString();
}

std::vector<RecoveryStep> openRestored(const MemberFound &member)
{
    if (!member.recovering)
        return {};
    return {{RecoveryAct::EndRecovery, member.name,
             Words::tr("End the recovery of the restored data of %1").arg(member.name),
             Words::tr("Patroni would replay what was written after their moment, too"), member.dataDirectory},
            {RecoveryAct::ForgetPosition,
             {},
             Words::tr("Have Patroni forget how far the cluster was"),
             Words::tr("it would let nobody lead who is behind that")}};
}

} // namespace howdah
