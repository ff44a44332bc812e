// Commits that a failover has lost.

#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/journal/failover_loss.h"

namespace howdah {

void addLossAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const FailoverLoss &loss : openLosses(sight.input.project.cluster, sight.input.facts)) {
        Alert alert =
            about(AlertKind::CommitsLost, AlertLevel::Problem,
                  AlertText::tr("The failover from %1 has lost transactions: %2.").arg(loss.member).arg(loss.count),
                  lossDetail(loss),
                  withCommand(AlertText::tr("Repeat the transactions or accept their loss, and then acknowledge it."),
                              taskCommand(TaskId::Acknowledge)));
        alert.subject = loss.record.id;
        alert.since = loss.record.created;
        found.push_back(alert);
    }
}

} // namespace howdah
