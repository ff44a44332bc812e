#include "core/cluster/alerts/alert_rules.h"

#include <algorithm>

namespace howdah {

bool noCandidateHasWatchdog(const ClusterStatus &status)
{
    const auto couldLead = [](const MemberStatus &member) {
        return member.state.acceptsConnections() && !member.noFailover && !member.watchdogFailed;
    };
    return std::any_of(status.members.begin(), status.members.end(),
                       [](const MemberStatus &member) { return member.watchdogFailed && !member.noFailover; })
           && std::none_of(status.members.begin(), status.members.end(), couldLead);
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
