#include "core/cluster/alerts/alert_rules.h"

#include "core/cluster/status/promotion_rule.h"

#include <algorithm>

namespace howdah {

bool noCandidateHasWatchdog(const ClusterStatus &status)
{
    const std::vector<CandidateVerdict> verdicts = candidateVerdicts(status, {});
    return std::ranges::count(verdicts, PromotionObstacle::Watchdog, &CandidateVerdict::obstacle) > 0
           && std::ranges::none_of(verdicts, &CandidateVerdict::can);
}

Advice watchdogRemedy(const ClusterStatus &status)
{
    return byDeploying(
        AlertText::tr("Deploy again to prepare the watchdog, and restart %1 on the member if this alert remains.")
            .arg(status.patroniUnit));
}

void addWatchdogs(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    for (const MemberStatus &member : status.members) {
        if (member.watchdogFailed && !member.noFailover)
            found.push_back(alertOn(member.name, AlertKind::Watchdog, AlertLevel::Warning,
                                    AlertText::tr("%1 cannot become the leader.").arg(member.name),
                                    AlertText::tr("Patroni requires a watchdog and cannot use /dev/watchdog"),
                                    watchdogRemedy(status)));
    }
}

} // namespace howdah
