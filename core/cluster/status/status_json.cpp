#include "core/cluster/status/status_json.h"

#include "core/cluster/alerts/alert_groups.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/cluster/status/next_backup.h"
#include "core/cluster/status/restorable.h"
#include "core/cluster/status/restore_points.h"

namespace howdah {

QJsonObject statusJson(const Project &project, const ClusterStatus &status, const std::vector<Alert> &alerts,
                       const ClusterFacts &facts)
{
    QJsonObject all = toJson(status);
    all.insert(u"alerts", toJson(alerts));
    all.insert(u"alert_groups", toJson(groupsOf(alerts, status), alerts));
    all.insert(u"operation", operationJson(operationOf(project, facts)));
    all.insert(u"recoverable", recoverableJson(status, facts));
    all.insert(u"restore_points", restorePointsJson(status));
    all.insert(u"next_backup", nextBackupJson(project, facts.value(status.leader)));
    all.insert(u"healthy", isHealthy(status, alerts));
    return all;
}

} // namespace howdah
