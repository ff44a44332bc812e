#include "core/cluster/alerts/alert_rules.h"

namespace howdah {

namespace {

/// Load balancers whose configuration has no server of this name.
QStringList balancersWithout(const ClusterStatus &status, const QString &member)
{
    QStringList hosts;
    for (const BalancerStatus &balancer : status.balancers) {
        if (balancer.hasStatistics && balancer.primary.up() == 0 && balancer.primary.server(member) == nullptr)
            hosts << balancer.host;
    }
    return hosts;
}

} // namespace

void addNotInProject(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    for (const MemberStatus &member : status.members) {
        if (member.inProject)
            continue;
        const bool isLeader = member.name == status.leader;
        Alert alert = alertOn(
            member.name, AlertKind::NotInProject, AlertLevel::Warning,
            isLeader ? AlertText::tr("The leader %1 is not in the project.").arg(member.name)
                     : AlertText::tr("%1 is a member of the cluster but is not in the project.").arg(member.name),
            AlertText::tr(
                "the project file may be out of date; Patroni is the only source of information about this member"),
            AlertText::tr("Open the current project file, or add %1 to the project as a database host.")
                .arg(member.name));
        if (const QStringList hosts = balancersWithout(status, member.name); isLeader && !hosts.isEmpty()) {
            alert.level = AlertLevel::Problem;
            alert.cause = AlertText::tr("HAProxy on %1 is not configured with this member and routes no writes to it")
                              .arg(hosts.join(QStringLiteral(", ")));
        }
        found.push_back(alert);
    }
}

} // namespace howdah
