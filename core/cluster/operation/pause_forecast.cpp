#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/writers.h"

namespace howdah {

OperationForecast forecastOf(const Pause &, const Project &, const ClusterStatus &status)
{
    OperationForecast f{
        Words::tr("Pause automatic failover for %1").arg(status.cluster),
        {Words::tr("If %1 fails, no replica is promoted while automatic failover is paused.").arg(status.leader)},
        1};
    f.warnings = f.effects;
    if (status.paused)
        f.refused = refusal("nothing-to-do", Words::tr("cluster %1 is already paused").arg(status.cluster), {});
    return f;
}

OperationForecast forecastOf(const Resume &, const Project &, const ClusterStatus &status)
{
    OperationForecast f{
        Words::tr("Resume automatic failover for %1").arg(status.cluster),
        {Words::tr(
            "Patroni resumes managing the cluster: it starts stopped members and elects a leader if there is none.")}};
    if (!status.paused)
        f.refused = refusal("nothing-to-do", Words::tr("cluster %1 is not paused").arg(status.cluster), {});
    for (const QString &writer : secondWriters(status)) {
        f.danger = 3;
        f.peril.name = status.cluster;
        f.peril.losses.push_back({Words::tr("the transactions that only %1 has").arg(writer), {}});
        f.warn(advise(Words::tr("%1 accepts writes although it is not the leader, and Patroni will rewind it. To keep "
                                "its data, stop it first: %2."),
                      {writer, taskCommand(TaskId::Stop, "PROJECT %1 patroni", writer)}));
    }
    for (const MemberStatus &member : status.members) {
        if (status.unreachable.contains(member.name) || !member.inProject
            || (member.isRoleUnread && member.name != status.leader))
            f.warn(Words::tr("%1 cannot be checked. If it is running as a primary, the commits that only it has are "
                             "discarded when it rejoins.")
                       .arg(member.name));
    }
    return f;
}

} // namespace howdah
