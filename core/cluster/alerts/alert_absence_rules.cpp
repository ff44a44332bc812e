#include "core/cluster/alerts/alert_rules.h"

#include "core/base/moment.h"

#include <algorithm>
#include <set>

namespace howdah {

namespace {

bool isExplainedByAbsence(const Alert &alert, const ClusterStatus &status)
{
    using enum AlertKind;
    static const std::set<AlertKind> aboutData{SecondWriter, CommitsLost, WalBacklog, DiskFilling};
    static const std::set<AlertKind> aboutReturn{StartFails,      NotAtBoot, PortTaken,
                                                 CertificateEnds, ClockSkew, SecurityUpdate};
    const auto isExcused = [&](const QString &host) { return status.isExcused(host); };
    if (isExcused(alert.host))
        return !aboutData.contains(alert.kind)
               && !(status.isOutOfService(alert.host) && aboutReturn.contains(alert.kind));
    if (alert.kind == QuorumWeak)
        return std::ranges::all_of(
            status.etcd.voters, [&](const EtcdVoterStatus &voter) { return voter.healthy || isExcused(voter.host); });
    return alert.kind == Network && alert.failed && !alert.failed->isEmpty()
           && std::ranges::all_of(*alert.failed, isExcused);
}

/// Whether the outage would end, or could, if that host were in service.
bool isRepairedByReturn(const Alert &alert, const Host &host)
{
    using enum AlertKind;
    switch (alert.kind) {
    case QuorumLost:
    case StoreSilent: return host.has(Role::Etcd);
    case NoLeader: return host.has(Role::Etcd) || host.has(Role::Postgres);
    case VirtualIpMissing: return host.has(Role::Haproxy) && alert.level == AlertLevel::Problem;
    default: return false;
    }
}

bool hasNoBalancerWithout(const Host &host, const ClusterStatus &status)
{
    return host.has(Role::Haproxy) && std::ranges::none_of(status.balancers, [&](const BalancerStatus &balancer) {
               return balancer.runs || (!balancer.reached && !status.isExcused(balancer.host));
           });
}

Alert outOfServiceAlert(const HostAbsence &absence, const AlertInput &input, std::vector<Alert> &found)
{
    const Host &host = *input.project.findHost(absence.host);
    const Advice command = taskCommand(TaskId::Return, "PROJECT %1", host.name);
    Alert alert = alertOn(host.name, AlertKind::OutOfService, AlertLevel::Notice,
                          absence.who.isEmpty() ? AlertText::tr("%1 is out of service.").arg(host.name)
                                                : AlertText::tr("%1 is out of service. %2 took it out at %3.")
                                                      .arg(host.name, absence.who, clockText(absence.since, input.now)),
                          {}, withCommand(AlertText::tr("Return it when the work is done."), command));
    alert.since = absence.since;
    if (absence.isServing) {
        alert.level = AlertLevel::Warning;
        alert.cause = AlertText::tr("its services are running nevertheless, and may not start after a reboot");
        alert.next = withCommand(AlertText::tr("Return it to service, or take it out again."), command);
        return alert;
    }
    if (host.has(Role::Etcd) && input.status.etcd.spare() == 0)
        alert.cause = AlertText::tr("etcd loses its quorum if another of its members fails");
    const Advice urgent = withCommand(input.facts.contains(host.name)
                                          ? AlertText::tr("Return %1 to service now.").arg(host.name)
                                          : AlertText::tr("Power on %1, and return it to service now.").arg(host.name),
                                      command);
    bool isNeeded = hasNoBalancerWithout(host, input.status);
    for (Alert &outage : found) {
        if (!isRepairedByReturn(outage, host) || outage.level == AlertLevel::Unknown)
            continue;
        isNeeded = true;
        outage.next = urgent;
        outage.patience = {};
    }
    if (isNeeded) {
        alert.level = AlertLevel::Problem;
        alert.cause = AlertText::tr("the remaining hosts do not keep the cluster available");
        alert.next = urgent;
    }
    return alert;
}

} // namespace

void addAbsences(const AlertInput &input, std::vector<Alert> &found)
{
    if (input.status.absences.empty())
        return;
    std::erase_if(found, [&](const Alert &alert) { return isExplainedByAbsence(alert, input.status); });
    std::vector<Alert> own;
    for (const HostAbsence &absence : input.status.absences) {
        if (absence.kind == HostAbsence::Kind::OutOfService)
            own.push_back(outOfServiceAlert(absence, input, found));
        else if (absence.kind == HostAbsence::Kind::Joining)
            own.push_back(alertOn(absence.host, AlertKind::HostJoining, AlertLevel::Notice,
                                  AlertText::tr("%1 is joining the cluster.").arg(absence.host), {},
                                  byDeploying(AlertText::tr("It serves once the project is deployed."))));
        else
            own.push_back(alertOn(absence.host, AlertKind::HostLeaving, AlertLevel::Notice,
                                  AlertText::tr("%1 is leaving the cluster.").arg(absence.host), {},
                                  AlertText::tr("Wait until the operation has finished.")));
    }
    found.insert(found.begin(), own.begin(), own.end());
}

} // namespace howdah
