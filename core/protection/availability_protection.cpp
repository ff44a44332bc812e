// What survives the loss of a host: commits, the service and alerting.

#include "core/cluster/alerts/what_if.h"
#include "core/project/availability/expected_failover.h"
#include "core/project/monitoring/monitoring.h"
#include "core/protection/protection_rules.h"

#include <algorithm>

namespace howdah::protection {

namespace {

Advice editHosts(const QString &sentence)
{
    return editSetting(sentence, QStringLiteral("hosts"));
}

Advice addReplica()
{
    return editHosts(ProtectionText::tr("Add a host with the postgres role."));
}

std::ptrdiff_t membersWithout(const Project &project, bool MemberTags::*tag)
{
    return std::ranges::count_if(project.withRole(Role::Postgres),
                                 [&](const Host *host) { return !(host->tags.*tag); });
}

QString asynchronousText()
{
    return ProtectionText::tr("Replication is asynchronous, so a failover can lose recent commits.");
}

Assessment plannedCommits(const Project &project)
{
    if (project.withRole(Role::Postgres).size() < 2)
        return notMet(ProtectionText::tr("There is no replica, so commits are stored on one host only."), addReplica());
    if (project.patroni.synchronousMode == SynchronousMode::Off)
        return notMet(asynchronousText(), editSetting(ProtectionText::tr("Set patroni.synchronous_mode to on."),
                                                      QStringLiteral("patroni.synchronous_mode")));
    if (membersWithout(project, &MemberTags::noSync) < 2)
        return notMet(ProtectionText::tr("Fewer than two members can be a synchronous standby."),
                      editHosts(ProtectionText::tr("Remove the tag nosync from a member.")));
    if (isLocalCommit(project.postgres.parameters.value(QStringLiteral("synchronous_commit"))))
        return notMet(ProtectionText::tr("synchronous_commit is off or local, so a failover can lose recent commits."),
                      editSetting(ProtectionText::tr("Remove synchronous_commit from postgres.parameters."),
                                  QStringLiteral("postgres.parameters")));
    return met(ProtectionText::tr("Commits will wait for a synchronous standby."));
}

/// Absent if the roles of the hosts allow for the loss of any one.
std::optional<Assessment> singlePointOfFailure(const Project &project)
{
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    if (members.size() < 2)
        return notMet(ProtectionText::tr("There is no replica to fail over to."), addReplica());
    if (membersWithout(project, &MemberTags::noFailover) < 2)
        return notMet(ProtectionText::tr("Fewer than two members can become the leader."),
                      editHosts(ProtectionText::tr("Remove the tag nofailover from a member.")));
    if (project.withRole(Role::Etcd).size() < 3)
        return notMet(ProtectionText::tr("etcd loses its quorum if one host fails."),
                      editHosts(ProtectionText::tr("Assign the etcd role to three hosts.")));
    if (const std::vector<const Host *> balancers = project.withRole(Role::Haproxy); balancers.size() == 1)
        return notMet(ProtectionText::tr("%1 is the only load balancer.").arg(balancers.front()->name),
                      editHosts(ProtectionText::tr("Assign the haproxy role to a second host.")));
    const PatroniSettings &patroni = project.patroni;
    if (patroni.synchronousMode == SynchronousMode::Strict && members.size() < 3)
        return notMet(ProtectionText::tr("In strict synchronous mode, writes stop if one of two members fails."),
                      addReplica());
    return std::nullopt;
}

/// Of these hosts, those that have responded and do not run all of the services.
QStringList hostsNotRunning(const ClusterStatus &status, const QStringList &hosts, const std::vector<ServiceId> &ids)
{
    QStringList found;
    for (const QString &host : hosts) {
        const auto running = std::ranges::count_if(status.services, [&](const ServiceStatus &service) {
            return service.host == host && std::ranges::count(ids, service.id) > 0 && service.running > 0;
        });
        if (!status.unreachable.contains(host) && running < std::ssize(ids))
            found << host;
    }
    return found;
}

Assessment assessScrapers(const ProtectionInput &input)
{
    if (const ClusterStatus *status = input.status) {
        QStringList hosts;
        std::ranges::transform(input.project.hosts, std::back_inserter(hosts), &Host::name);
        if (const QStringList stopped = hostsNotRunning(*status, hosts, {ServiceId::NodeExporter}); !stopped.isEmpty())
            return notMet(ProtectionText::tr("The metrics exporter is not running on %1.").arg(stopped.join(u", ")),
                          deployProject());
        if (status->unreachable.size() >= hosts.size())
            return unknown(ProtectionText::tr("No host has responded."), resolveAlerts());
    }
    return met(ProtectionText::tr("Alerting is left to your own Prometheus, which Howdah does not check."));
}

} // namespace

Assessment assessCommits(const ProtectionInput &input)
{
    Assessment planned = plannedCommits(input.project);
    // A standby site has no commits of its own, and uses the project's mode after a promotion.
    if (input.status == nullptr || isStandbySite(input))
        return planned;
    const ClusterStatus &status = *input.status;
    if (status.leader.isEmpty())
        return withoutLeader(status);
    QStringList standbys;
    for (const MemberStatus &member : status.members) {
        if (isSynchronous(member.role) && member.state.acceptsConnections() && !member.cutOff)
            standbys << member.name;
    }
    const bool isAsynchronous = status.patroni.synchronousMode == SynchronousMode::Off;
    if (!isAsynchronous && !standbys.isEmpty() && status.localCommits.isEmpty())
        return met(ProtectionText::tr("Commits wait for a synchronous standby (%1).").arg(standbys.join(u", ")));
    if (planned.state != ProtectionState::Met
        && (isAsynchronous || input.project.patroni.synchronousMode != SynchronousMode::Off))
        return planned;
    if (isAsynchronous)
        return notMet(asynchronousText(), deployProject());
    if (standbys.isEmpty())
        return notMet(ProtectionText::tr("No synchronous standby confirms commits at present."), resolveAlerts());
    return notMet(ProtectionText::tr("synchronous_commit is off or local for %1.").arg(status.localCommits.join(u", ")),
                  withCommand(ProtectionText::tr("Reset synchronous_commit there."),
                              taskCommand(TaskId::Manual, "%1", QStringLiteral("production#commits"))));
}

Assessment assessHostLoss(const ProtectionInput &input)
{
    if (const std::optional<Assessment> single = singlePointOfFailure(input.project))
        return *single;
    if (input.status == nullptr)
        return met(ProtectionText::tr("The cluster will survive the loss of any one host."));
    const ClusterStatus &status = *input.status;
    if (status.leader.isEmpty())
        return withoutLeader(status);
    if (status.paused)
        return notMet(ProtectionText::tr("Automatic failover is paused."),
                      withCommand(ProtectionText::tr("Resume it."), taskCommand(TaskId::Resume, "PROJECT")));
    QStringList critical;
    for (const Host &host : input.project.hosts) {
        if (!ifHostDies(input.project, status, host.name).serviceGoesOn)
            critical << host.name;
    }
    if (!critical.isEmpty())
        return notMet(ProtectionText::tr("At present, the loss of any of these hosts stops writes: %1.")
                          .arg(critical.join(u", ")),
                      resolveAlerts());
    if (!status.unreachable.isEmpty())
        return unknown(
            ProtectionText::tr("Cannot be checked without a response from %1.").arg(status.unreachable.join(u", ")),
            resolveAlerts());
    return met(ProtectionText::tr("The cluster survives the loss of any one host."));
}

Assessment assessAlerting(const ProtectionInput &input)
{
    const MonitoringSettings &monitoring = input.project.monitoring;
    if (!monitoring.prometheus && !monitoring.scrapers.isEmpty())
        return assessScrapers(input);
    if (!monitoring.prometheus || !hasReceiver(monitoring))
        return notMet(ProtectionText::tr("Nobody is notified of a failure while Howdah is closed."),
                      editSetting(ProtectionText::tr("Turn on monitoring.prometheus, and add a receiver."),
                                  QStringLiteral("monitoring.prometheus")));
    QStringList hosts;
    std::ranges::transform(monitorHosts(input.project), std::back_inserter(hosts), &Host::name);
    if (const ClusterStatus *status = input.status) {
        const QStringList stopped = hostsNotRunning(*status, hosts, {ServiceId::Prometheus, ServiceId::Alertmanager});
        if (!stopped.isEmpty())
            return notMet(
                ProtectionText::tr("Prometheus or Alertmanager is not running on %1.").arg(stopped.join(u", ")),
                deployProject());
        if (std::ranges::all_of(hosts, [&](const QString &host) { return status->unreachable.contains(host); }))
            return unknown(ProtectionText::tr("Cannot be checked without a response from %1.").arg(hosts.join(u", ")),
                           resolveAlerts());
    }
    if (hosts.size() < 2 && !monitoring.heartbeat)
        return notMet(
            ProtectionText::tr("If %1 fails, alerting stops unnoticed.").arg(hosts.value(0)),
            editSetting(ProtectionText::tr("Turn on monitoring.heartbeat, or add a host to monitoring.hosts."),
                        QStringLiteral("monitoring.heartbeat")));
    return met(input.status == nullptr ? ProtectionText::tr("Prometheus and Alertmanager will send alerts.")
                                       : ProtectionText::tr("Prometheus and Alertmanager are running."));
}

} // namespace howdah::protection
