#include "core/workflow/drill/drill.h"

#include "core/base/task_table.h"
#include "core/cluster/alerts/alerts.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/plan/context.h"
#include "core/project/availability/expected_failover.h"
#include "core/project/availability/pooler.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/network_address.h"
#include "core/workflow/operation/client_effects.h"
#include "core/workflow/operation/operation_handler.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

std::optional<Error> drillHealthRefusal(const Snapshot &snapshot, const ClusterStatus &status)
{
    std::vector<Alert> alerts = alertsOf({snapshot.project, status, snapshot.facts, snapshot.failures, snapshot.when});
    std::erase_if(alerts, [](const Alert &alert) { return alert.kind == AlertKind::CommitsLost; });
    if (isHealthy(status, alerts))
        return std::nullopt;
    Error error = refusal("cluster-unhealthy",
                          WorkflowText::tr("cannot run a drill: cluster %1 is unhealthy").arg(status.cluster),
                          advise(WorkflowText::tr("Resolve the problems that %1 reports, then try again."),
                                 {taskCommand(TaskId::Status)}));
    error.evidence = alerts.empty() ? QString() : alerts.front().what;
    return error;
}

std::optional<Error> drillScheduleRefusal(const ClusterStatus &status)
{
    if (status.paused)
        return refusal("cluster-paused",
                       WorkflowText::tr("cannot run a drill: cluster %1 is paused").arg(status.cluster),
                       advise(WorkflowText::tr("Resume automatic failover with %1."), {taskCommand(TaskId::Resume)}));
    if (status.scheduled)
        return refusal(
            "operation-pending", WorkflowText::tr("cannot run a drill: a switchover is scheduled"),
            advise(WorkflowText::tr("Wait for it, or cancel it with %1."), {taskCommand(TaskId::CancelSwitchover)}));
    for (const MemberStatus &member : status.members) {
        if (!member.inProject)
            return notInProject(member.name);
        // The drill would apply the settings on some members only.
        if (member.pendingRestart || member.restartsAt.isValid())
            return refusal(
                "operation-pending",
                WorkflowText::tr("cannot run a drill: %1 has a pending or scheduled restart").arg(member.name),
                WorkflowText::tr("Complete the restart first."));
    }
    return std::nullopt;
}

std::optional<Error> drillRoleRefusal(const Drill &drill, const ClusterStatus &status)
{
    const std::vector<CandidateVerdict> verdicts = candidateVerdicts(status, status.leader);
    const auto candidate = std::ranges::find(verdicts, drill.candidate, &CandidateVerdict::member);
    if (candidate == verdicts.end() || !candidate->can())
        return refusal(
            "no-candidate",
            WorkflowText::tr("cannot run a drill: no replica of %1 is ready for promotion").arg(status.cluster),
            advise(WorkflowText::tr("Check the replicas' lag and nofailover tags with %1."),
                   {taskCommand(TaskId::Status)}),
            reasonsOf(verdicts));
    ClusterStatus after = status;
    after.leader = drill.candidate;
    if (isBarred(*memberOf(status, status.leader), after, Promotion::Switchover))
        return refusal("no-candidate",
                       WorkflowText::tr("cannot run a drill: %1 is tagged nofailover or nosync, and could not become "
                                        "the leader again")
                           .arg(status.leader),
                       WorkflowText::tr("Switch over to another member first."));
    if (stopsWrites(status, drill.candidate))
        return refusal("writes-would-block",
                       WorkflowText::tr("cannot run a drill: in strict synchronous mode, writes would be blocked until "
                                        "%1 is back, because the new leader would have no synchronous standby")
                           .arg(status.leader),
                       WorkflowText::tr("Add a replica first."));
    return std::nullopt;
}

std::optional<Error> drillRefusal(const Drill &drill, const Snapshot &snapshot, const ClusterStatus &status)
{
    if (std::optional<Error> refused = refusalOfForeign(snapshot.project))
        return refused;
    if (std::optional<Error> refused = drillHealthRefusal(snapshot, status))
        return refused;
    if (std::optional<Error> refused = drillScheduleRefusal(status))
        return refused;
    if (std::optional<Error> refused = refusalOfAnyPromotion(status))
        return refused;
    return drillRoleRefusal(drill, status);
}

void addCrashEffects(OperationForecast &forecast, const ClusterStatus &status)
{
    const ExpectedFailover outage = expectedFailover(status.patroni);
    forecast.effects << WorkflowText::tr("Patroni and PostgreSQL on %1 are killed. Applications cannot write for about "
                                         "%2 to %3 s, until a replica is promoted.")
                            .arg(status.leader, QString::number(outage.hostLossFrom),
                                 QString::number(outage.hostLossTo));
    forecast.downtime = WorkflowText::tr("Writes stop for about %1 to %2 s, and then again for a few seconds")
                            .arg(outage.hostLossFrom)
                            .arg(outage.hostLossTo);
    if (status.patroni.synchronousMode == SynchronousMode::Off) {
        forecast.effects << WorkflowText::tr("Replication is asynchronous, so the crash can permanently lose the most "
                                             "recent commits, including those of your applications.");
        forecast.peril.losses.push_back(
            {WorkflowText::tr("commits, including those of applications, that %1 has not replicated when it is killed")
                 .arg(status.leader)});
    } else {
        forecast.peril.losses.push_back({WorkflowText::tr("unreplicated commits of sessions that turn off "
                                                          "synchronous_commit")});
    }
    forecast.effects << WorkflowText::tr("The host keeps running, and so do etcd and a load balancer on it. %1 is "
                                         "started after the failover, or by itself after %2 s.")
                            .arg(status.leader, QString::number(drillCrashLimit(status).count()));
}

/// What a switchover does to open transactions, the pooler and readers.
QStringList drillClientEffects(const Drill &drill, const Snapshot &snapshot, const ClusterStatus &status)
{
    const Switchover switchover{drill.candidate};
    const QStringList general = forecast(switchover, snapshot.project, status).effects;
    QStringList effects = forecastForClients(switchover, snapshot.project, status, snapshot.facts).effects;
    effects.removeIf([&](const QString &effect) { return general.contains(effect); });
    return effects;
}

} // namespace

QString DrillEndpoint::text() const
{
    QStringList all;
    for (const QString &address : addresses)
        all << QStringLiteral("%1:%2").arg(inUrl(address), QString::number(port));
    return all.join(QLatin1Char(','));
}

QString DrillEndpoint::description() const
{
    switch (kind) {
    case Kind::VirtualIpPooler: return WorkflowText::tr("PgBouncer at the virtual IP address %1").arg(text());
    case Kind::VirtualIp: return WorkflowText::tr("HAProxy at the virtual IP address %1").arg(text());
    case Kind::Pooler: return WorkflowText::tr("PgBouncer at %1").arg(text());
    case Kind::Balancers: return WorkflowText::tr("HAProxy at %1").arg(text());
    case Kind::Members: break;
    }
    return WorkflowText::tr("the members at %1").arg(text());
}

QString name(DrillEndpoint::Kind kind)
{
    switch (kind) {
    case DrillEndpoint::Kind::VirtualIpPooler: return QStringLiteral("virtual-ip-pooler");
    case DrillEndpoint::Kind::VirtualIp: return QStringLiteral("virtual-ip");
    case DrillEndpoint::Kind::Pooler: return QStringLiteral("pooler");
    case DrillEndpoint::Kind::Balancers: return QStringLiteral("load-balancers");
    case DrillEndpoint::Kind::Members: break;
    }
    return QStringLiteral("members");
}

DrillEndpoint drillEndpoint(const Project &project)
{
    using Kind = DrillEndpoint::Kind;
    const auto addressesOf = [&](Role role) {
        QStringList addresses;
        for (const Host *host : project.withRole(role))
            addresses << host->memberAddress();
        return addresses;
    };
    if (project.withRole(Role::Haproxy).empty())
        return {Kind::Members, addressesOf(Role::Postgres), project.postgres.port};
    const bool isPooled = hasPooler(project);
    const int port = isPooled ? project.pooler.primaryPort : project.haproxy.primaryPort;
    if (hasVirtualIp(project))
        return {isPooled ? Kind::VirtualIpPooler : Kind::VirtualIp, {project.haproxy.virtualIp}, port};
    return {isPooled ? Kind::Pooler : Kind::Balancers, addressesOf(Role::Haproxy), port};
}

Drill withCandidate(const Drill &drill, const ClusterStatus &status)
{
    return {drill.isCrash, std::get<Switchover>(decided(Switchover{drill.candidate}, status)).candidate};
}

QString drillWriterHost(const Drill &drill, const ClusterStatus &status)
{
    const auto other = std::ranges::find_if(status.members, [&](const MemberStatus &member) {
        return member.name != status.leader && member.name != drill.candidate;
    });
    return other == status.members.end() ? drill.candidate : other->name;
}

bool needsMoreSynchronousStandbys(const ClusterStatus &status)
{
    return status.patroni.synchronousMode != SynchronousMode::Off
           && std::ranges::any_of(status.members, [&](const MemberStatus &member) {
                  return member.name != status.leader && !isSynchronous(member.role);
              });
}

std::chrono::seconds drillCrashLimit(const ClusterStatus &status)
{
    return std::chrono::seconds(status.patroni.ttl + 2 * status.patroni.loopWait + 60);
}

OperationForecast drillForecast(const Drill &drill, const Snapshot &snapshot, const ClusterStatus &status)
{
    OperationForecast forecast;
    forecast.title =
        drill.isCrash ? WorkflowText::tr("Failover drill (crash)") : WorkflowText::tr("Failover drill (switchover)");
    forecast.danger = drill.isCrash ? 3 : 2;
    forecast.refused = drillRefusal(drill, snapshot, status);
    if (forecast.refused)
        return forecast;
    forecast.peril = {status.cluster,
                      {{WorkflowText::tr("transactions that are in progress when a leader stops"), {}, false}}};
    forecast.downtime = WorkflowText::tr("Writes stop twice for a few seconds");
    forecast.effects << WorkflowText::tr("A test client on %1 writes numbered rows to a temporary table through %2.")
                            .arg(drillWriterHost(drill, status), drillEndpoint(snapshot.project).description());
    if (drill.isCrash)
        addCrashEffects(forecast, status);
    else
        forecast.effects << WorkflowText::tr("%1 switches over to %2. Applications cannot write for a few seconds; no "
                                             "commit is lost.")
                                .arg(status.leader, drill.candidate)
                         << drillClientEffects(drill, snapshot, status);
    forecast.effects << WorkflowText::tr("A switchover then makes %1 the leader again. This interrupts applications a "
                                         "second time.")
                            .arg(status.leader);
    if (needsMoreSynchronousStandbys(status))
        forecast.effects << WorkflowText::tr("For that switchover, synchronous_node_count is raised temporarily, so "
                                             "commits wait for every replica.");
    forecast.warn(drill.isCrash ? logicalEffectsOfFailover(status, {})
                                : logicalEffectsOfSwitchover(status, drill.candidate));
    addPromotionEffects(forecast, drill.isCrash ? QString() : drill.candidate, status);
    return forecast;
}

} // namespace howdah
