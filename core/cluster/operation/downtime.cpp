#include "core/cluster/operation/downtime.h"

#include "core/base/task_table.h"
#include "core/base/text_only.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/promotion_rule.h"

namespace howdah {

QString writesStopDuringRestart(const ClusterStatus &status)
{
    return Words::tr("Writes stop while %1 restarts").arg(status.leader);
}

QString readersAreDisconnected(const QStringList &replicas)
{
    return Words::tr("None for writes; the clients of %1 are disconnected").arg(replicas.join(QStringLiteral(", ")));
}

void addStrictStop(OperationForecast &f, const QString &replica, const ClusterStatus &status)
{
    if (!stopsWrites(status, replica))
        return;
    f.danger = std::max(f.danger, 2);
    f.downtime = Words::tr("Writes stop until %1 is back").arg(replica);
    f.warn(Words::tr("Writes are blocked until this replica is back, because synchronous mode is strict and "
                     "there is no other replica."));
}

QStringList strictModeWarnings(const Project &project)
{
    if (project.patroni.synchronousMode != SynchronousMode::Strict)
        return {};
    return {textOnly(advise(
        Words::tr("Writes are blocked until a replica is available, because synchronous mode is strict. To accept "
                  "writes sooner, run %1 once there is a leader; the next deployment makes the mode strict again."),
        {taskCommand(TaskId::Config, "PROJECT --set synchronous_mode_strict=false")}))};
}

} // namespace howdah
