#include "core/workflow/host/host_work.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/downtime.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/out_of_service.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/virtual_ip/virtual_ip_recipe.h"
#include "core/project/backup_host.h"
#include "core/run/survey/watch.h"
#include "core/workflow/operation/client_effects.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

bool stopsOneOfSeveralMembers(const ClusterStatus &status, const Host &host)
{
    const MemberStatus *member = memberOf(status, host.name);
    return member != nullptr && member->state.acceptsConnections() && !status.isExcused(host.name)
           && status.members.size() > 1 && !status.leader.isEmpty();
}

bool isBalancerReady(const BalancerStatus &balancer, const ClusterStatus &status)
{
    return balancer.runs && (status.leader.isEmpty() || balancer.primary.up() > 0)
           && std::ranges::all_of(balancer.poolers, &PoolerStatus::runs)
           && (!balancer.virtualIp || balancer.virtualIp->unitState == u"active");
}

Change awaitBalancer(const Project &project, const QString &host)
{
    Change change;
    change.summary = WorkflowText::tr("Wait for the load balancer");
    change.until = Wait{
        WorkflowText::tr("%1 routes to the leader").arg(host), std::chrono::seconds(90), [=](const WaitInput &input) {
            const ClusterStatus status = clusterStatus(project, input.facts);
            const auto balancer = std::ranges::find(status.balancers, host, &BalancerStatus::host);
            return WaitState{isBalancerReady(*balancer, status) ? WaitState::Kind::Met : WaitState::Kind::Pending};
        }};
    return change;
}

/// The next member may leave only when this one can take its readers, and confirm commits. It gives up without an error.
Change awaitRotation(const Project &project, const QString &host)
{
    Change change;
    change.summary = WorkflowText::tr("Wait until the cluster uses the member");
    change.until = Wait{WorkflowText::tr("Patroni and the load balancers have noticed %1").arg(host),
                        std::chrono::seconds(20), [=](const WaitInput &input) {
                            const ClusterStatus status = clusterStatus(project, input.facts);
                            const MemberStatus &member = *memberOf(status, host);
                            const bool isRouted =
                                member.noLoadBalance
                                || std::ranges::none_of(status.balancers, [&](const BalancerStatus &balancer) {
                                       const BalancedServer *server = balancer.replicas.server(host);
                                       return server != nullptr && server->status.startsWith(u"DOWN");
                                   });
                            const bool isUsed = host == status.leader || (member.state.isHealthy() && isRouted);
                            return WaitState{isUsed || input.expired ? WaitState::Kind::Met : WaitState::Kind::Pending};
                        }};
    return change;
}

} // namespace

Result<Survey> surveyServices(ClusterSession &session, const std::stop_token &stop)
{
    const auto request = [](const Project &project, const Host &host) {
        FactRequest all = watchRequest(project, host, Look::Repository);
        all.stanza.clear();
        all.watchedPackages.clear();
        all.measured.clear();
        if (host.has(Role::Postgres))
            all.files << ClusterPaths(project.cluster).patroniConfig();
        return all;
    };
    return requireAnyHost(session.project(), session.survey({.request = request, .timeSync = false}, stop));
}

Result<Survey> surveySetupOf(const QStringList &hosts, ClusterSession &session, const std::stop_token &stop)
{
    const auto request = [&](const Project &project, const Host &host) {
        FactRequest all =
            hosts.contains(host.name) ? factRequest(project, host) : watchRequest(project, host, Look::Patroni);
        all.stanza.clear();
        return all;
    };
    return session.survey({.request = request, .timeSync = false}, stop);
}

std::optional<Error> refusalOfHost(const Snapshot &snapshot, const QString &host)
{
    if (snapshot.project.findHost(host) == nullptr)
        return refusal("unknown-member", WorkflowText::tr("the project has no host %1").arg(host), {});
    if (snapshot.facts.contains(host))
        return refusalOfForeign(snapshot.project);
    Error error = snapshot.failures.value(host, {{}, WorkflowText::tr("%1 is not connected").arg(host), {}, {}});
    error.kind = ErrorKind::Connect;
    return error;
}

QStringList heldUnits(const Project &project, const Host &host, const HostFacts &facts)
{
    QStringList units;
    for (const ClusterService *service : servicesOn(project, host)) {
        if (service->protectedUnits != nullptr || (service->id == ServiceId::BackupServer && !host.has(Role::Postgres)))
            units << unitsOn(*service, project, facts);
    }
    return units;
}

Step &appendAfterAll(Plan &plan, const QString &host, const QString &name, const QString &title)
{
    QStringList last;
    for (const Step &step : plan.steps) {
        last.removeIf([&](const QString &id) { return step.needs.contains(id); });
        last << step.id;
    }
    Step &step = appendStep(plan, host, name, title);
    step.needs = last;
    return step;
}

void addRecordCopies(Plan &plan, const QString &after, const Snapshot &snapshot, const OutOfServiceRecord &record)
{
    const QString title = WorkflowText::tr("Record which hosts are out of service");
    for (const Host &host : snapshot.project.hosts) {
        if (host.name == plan.find(after)->host || !snapshot.facts.contains(host.name))
            continue;
        Step &step = appendStep(plan, host.name, QStringLiteral("out-of-service"), title);
        step.needs = QStringList{after};
        step.optional = true;
        step.changes.push_back({title, {}, {writeOutOfServiceRecord(snapshot.project.cluster, record)}, {}, {}});
    }
}

Evacuation evacuationOf(const PlanContext &context, const ClusterStatus &status, const Host &host, const QString &step,
                        const Switchover &switchover)
{
    const bool stopsMember = stopsOneOfSeveralMembers(status, host);
    const bool stopsEtcd = status.etcd.healthy() > 1 && context.factsOf(host).hasQuorum();
    return {host,
            step,
            stopsMember,
            stopsEtcd,
            configuredRestPassword(context, host),
            {},
            stopsMember && host.name == status.leader ? std::optional(switchover) : std::nullopt};
}

void addEvacuationEffects(OperationForecast &forecast, const Snapshot &snapshot, const ClusterStatus &status,
                          const Host &host, const Switchover &switchover)
{
    if (host.has(Role::Postgres) && status.paused && !status.isExcused(host.name))
        forecast.refused = refusal(
            "cluster-paused",
            WorkflowText::tr("cluster %1 is paused, so Patroni would neither stop nor start PostgreSQL on %2")
                .arg(status.cluster, host.name),
            withCommand(WorkflowText::tr("Resume automatic failover first."), taskCommand(TaskId::Resume, "PROJECT")));
    if (forecast.refused)
        return;
    if (stopsOneOfSeveralMembers(status, host) && host.name == status.leader) {
        const OperationForecast moved = forecastForClients(switchover, snapshot.project, status, snapshot.facts);
        forecast.refused = moved.refused;
        forecast.effects << moved.title + u'.' << moved.effects;
        forecast.effects.removeAll(Words::tr("%1 rejoins as a replica automatically.").arg(host.name));
        forecast.warnings << moved.warnings;
        forecast.peril.losses = moved.peril.losses;
        forecast.danger = std::max(forecast.danger, moved.danger);
        forecast.downtime = moved.downtime;
    } else if (stopsOneOfSeveralMembers(status, host) && forecast.downtime.isEmpty()) {
        forecast.downtime = readersAreDisconnected({host.name});
    }
    if (isBackupHost(snapshot.project, host))
        forecast.warn(
            WorkflowText::tr("While %1 is down, backups fail, and WAL accumulates on the leader.").arg(host.name));
    const auto balancer = std::ranges::find(status.balancers, host.name, &BalancerStatus::host);
    if (balancer == status.balancers.end() || !balancer->runs)
        return;
    if (virtualIpHolders(status.balancers).contains(host.name))
        forecast.effects << WorkflowText::tr(
            "The virtual IP address moves to another load balancer; its clients must reconnect.");
    else if (!balancer->virtualIp)
        forecast.effects
            << WorkflowText::tr("The clients of load balancer %1 must connect through another one.").arg(host.name);
    else
        return;
    if (forecast.downtime.isEmpty())
        forecast.downtime = Words::tr("The clients of %1 are disconnected").arg(host.name);
}

Change stopService(ServiceId service, const Project &project, const HostFacts &facts)
{
    const QStringList units = unitsOn(clusterService(service), project, facts);
    const Command stop = Command::program(QStringList{QStringLiteral("systemctl"), QStringLiteral("stop")} + units)
                             .within(std::chrono::seconds(120));
    return {WorkflowText::tr("Stop %1").arg(titleOf(clusterService(service))), {}, {stop}, units, {}};
}

std::vector<Change> stopBalancer(const Project &project, const Host &host, const HostFacts &facts,
                                 const ClusterStatus &status)
{
    std::vector<Change> changes;
    for (const ServiceId id : {ServiceId::PgBouncer, ServiceId::Haproxy, ServiceId::Keepalived}) {
        if (clusterService(id).runsOn(project, host))
            changes.push_back(stopService(id, project, facts));
    }
    const bool hasOtherBalancer = std::ranges::any_of(status.balancers, [&](const BalancerStatus &other) {
        return other.host != host.name && other.runs && other.virtualIp && other.virtualIp->unitState == u"active";
    });
    if (hasOtherBalancer && virtualIpHolders(status.balancers).contains(host.name))
        changes.back().commands.push_back(awaitVirtualIp(project));
    return changes;
}

std::vector<Change> awaitServices(const PlanContext &context, const Host &host, const AwaitedServices &services)
{
    std::vector<Change> changes;
    if (services.etcd)
        changes.push_back({WorkflowText::tr("Wait for etcd"), {}, {awaitEtcd(context.project)}, {}, {}});
    if (services.member) {
        changes.push_back({WorkflowText::tr("Wait for the member to catch up"),
                           {},
                           {awaitMember(context, host, MemberStart::Election, false), awaitCaughtUp(context, host)},
                           {},
                           {}});
        changes.push_back(awaitRotation(context.project, host.name));
    }
    if (services.balancer)
        changes.push_back(awaitBalancer(context.project, host.name));
    return changes;
}

} // namespace howdah
