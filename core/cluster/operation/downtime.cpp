#include "core/cluster/operation/downtime.h"

#include "core/cluster/alerts/what_if.h"
#include "core/cluster/operation/operation_parts.h"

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

} // namespace howdah
