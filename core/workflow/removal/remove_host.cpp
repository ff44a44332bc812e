#include "core/workflow/removal/remove_host.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/status/cluster_status.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/plan/recipes/virtual_ip/configured_keepalived.h"
#include "core/plan/summary/plan_summary.h"
#include "core/project/validation.h"
#include "core/workflow/removal/host_cleanup.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

Error removalRefused(const QString &what, const Advice &hint)
{
    return refusal("removal-blocked", what, hint);
}

Result<> checkRemovalOrder(const Project &project, const RemovalOrder &order)
{
    QStringList names;
    for (const Host &host : project.hosts)
        names << host.name;
    for (const QString &name :
         order.etcdTo.isEmpty() ? QStringList{order.host} : QStringList{order.host, order.etcdTo}) {
        if (!names.contains(name))
            return fail(ErrorKind::Usage, WorkflowText::tr("the project has no host \"%1\"").arg(name),
                        WorkflowText::tr("Choose one of: %1.").arg(names.join(QStringLiteral(", "))));
    }
    const Host &host = *project.findHost(order.host);
    if ((order.keepsEtcd || !order.etcdTo.isEmpty()) && !host.has(Role::Etcd))
        return fail(ErrorKind::Usage, WorkflowText::tr("%1 is not an etcd member").arg(host.name),
                    WorkflowText::tr("Remove it without --etcd-to and --keep-etcd."));
    if (order.keepsEtcd && host.roles.size() == 1)
        return fail(ErrorKind::Usage, WorkflowText::tr("%1 already has only the etcd role").arg(host.name),
                    WorkflowText::tr("To remove it, move that role to another host with --etcd-to HOST."));
    if (!order.etcdTo.isEmpty() && project.findHost(order.etcdTo)->has(Role::Etcd))
        return fail(ErrorKind::Usage, WorkflowText::tr("%1 is already an etcd member").arg(order.etcdTo),
                    WorkflowText::tr("Choose a host that does not have the etcd role."));
    return {};
}

Result<> checkRemainingProject(const Project &after, const Host &host)
{
    if (after.withRole(Role::Postgres).empty())
        return fail(removalRefused(
            WorkflowText::tr("cannot remove %1: it is the only PostgreSQL host").arg(host.name),
            advise(WorkflowText::tr("To shut the cluster down, use %1."), {taskCommand(TaskId::Decommission)})));
    for (const Finding &finding : validate(after)) {
        if (finding.severity != Severity::Problem)
            continue;
        const bool lacksEtcd = finding.rule == QLatin1String("etcd-voters") && host.has(Role::Etcd);
        return fail(removalRefused(
            WorkflowText::tr("cannot remove %1, because the project would be invalid: %2").arg(host.name, finding.text),
            lacksEtcd
                ? Advice(WorkflowText::tr("Move its etcd role to another host (--etcd-to HOST), or keep it as an etcd "
                                          "member only (--keep-etcd)."))
                : finding.hint));
    }
    return {};
}

bool isListedMember(const ClusterStatus &status, const QString &name)
{
    return std::ranges::any_of(status.members,
                               [&](const MemberStatus &member) { return member.name == name && member.isListed(); });
}

bool hasOtherStandby(const Project &project, const ClusterStatus &status, const QString &leaving)
{
    return std::ranges::any_of(status.members, [&](const MemberStatus &member) {
        const Host *host = project.findHost(member.name);
        return host != nullptr && member.name != leaving && member.name != status.leader && member.state.isHealthy()
               && !member.cutOff && !host->tags.noSync;
    });
}

std::optional<Error> memberRefusal(const Project &project, const Host &host, const ClusterStatus &status)
{
    if (status.leader == host.name)
        return removalRefused(WorkflowText::tr("cannot remove %1: it is the leader").arg(host.name),
                              advise(WorkflowText::tr("Switch over to another member first (%1), then remove it."),
                                     {taskCommand(TaskId::Switchover, "PROJECT")}));
    if (status.paused)
        return removalRefused(
            WorkflowText::tr("cannot remove %1: the cluster is paused, so Patroni would not release its replication "
                             "slot or choose another synchronous standby")
                .arg(host.name),
            advise(WorkflowText::tr("Resume the cluster first (%1)."), {taskCommand(TaskId::Resume, "PROJECT")}));
    if (status.scheduled && status.scheduled->to == host.name)
        return removalRefused(WorkflowText::tr("cannot remove %1: a switchover to it is scheduled").arg(host.name),
                              WorkflowText::tr("Cancel the switchover first."));
    const bool isStrict = status.patroni.synchronousMode == SynchronousMode::Strict
                          || project.patroni.synchronousMode == SynchronousMode::Strict;
    if (isStrict && !hasOtherStandby(project, status, host.name))
        return removalRefused(
            WorkflowText::tr("cannot remove %1: no other replica can be the synchronous standby, so strict synchronous "
                             "mode would block all commits")
                .arg(host.name),
            WorkflowText::tr("First add or repair a replica, or set patroni.synchronous_mode to on and deploy."));
    return std::nullopt;
}

/// The leaving member is removed before another one is added, so the others must be a majority of the present members.
std::optional<Error> etcdRefusal(const Project &after, const QString &leaving, const ClusterFacts &facts)
{
    QJsonArray members;
    qsizetype healthy = 0;
    for (const Host *host : after.withRole(Role::Etcd)) {
        const auto found = facts.constFind(host->name);
        if (found == facts.constEnd() || !found->hasQuorum())
            continue;
        ++healthy;
        members = found->etcdMembers.value_or(members);
    }
    const auto voters = std::count_if(members.constBegin(), members.constEnd(), [](const QJsonValue &member) {
        return !member[QLatin1String("isLearner")].toBool();
    });
    if (2 * healthy > voters)
        return std::nullopt;
    return removalRefused(WorkflowText::tr("cannot remove %1: etcd would have no quorum without it").arg(leaving),
                          WorkflowText::tr("Start the other etcd members first. If it is the only one, assign the etcd "
                                           "role to three hosts and deploy."));
}

std::optional<Error> unreachableRefusal(const RemovalOrder &order, const ClusterStatus &status)
{
    if (isListedMember(status, order.host))
        return removalRefused(
            WorkflowText::tr("cannot remove %1: it is unreachable, but Patroni still lists it as a member")
                .arg(order.host),
            WorkflowText::tr("Restore SSH access to it, or power it off and wait %1 seconds.").arg(status.patroni.ttl));
    if (order.keepsEtcd)
        return removalRefused(WorkflowText::tr("cannot keep %1 as an etcd member: it is unreachable").arg(order.host),
                              WorkflowText::tr("Restore SSH access to it, or move its etcd role to another host."));
    if (!order.isUnreachable)
        return removalRefused(
            WorkflowText::tr("cannot stop the services on %1: it is unreachable").arg(order.host),
            WorkflowText::tr("Restore SSH access to it. If it is lost for good, remove it with --unreachable."));
    return std::nullopt;
}

std::optional<Error> removalRefusal(const Project &project, const Project &after, const RemovalOrder &order,
                                    const ClusterFacts &facts)
{
    const Host &host = *project.findHost(order.host);
    const ClusterStatus status = clusterStatus(project, facts);
    if (status.leader.isEmpty())
        return removalRefused(
            WorkflowText::tr("cannot remove %1: the cluster has no leader").arg(host.name),
            advise(WorkflowText::tr("Wait for the failover, or run %1."), {taskCommand(TaskId::Recover, "PROJECT")}));
    std::optional<Error> refusal = facts.contains(host.name) ? std::nullopt : unreachableRefusal(order, status);
    if (!refusal && host.has(Role::Postgres))
        refusal = memberRefusal(project, host, status);
    if (!refusal)
        refusal = refusalOfBacklog(project.cluster, {facts.value(host.name)});
    if (!refusal && host.has(Role::Etcd) && !order.keepsEtcd)
        refusal = etcdRefusal(after, host.name, facts);
    return refusal;
}

/// The facts as they will be when Patroni no longer lists the member.
ClusterFacts factsAfterStop(const Project &project, ClusterFacts facts, const RemovalOrder &order)
{
    forgetVrrpPeer(project, order.host, facts);
    if (!order.keepsEtcd)
        facts.remove(order.host);
    for (HostFacts &host : facts) {
        if (!host.patroniCluster)
            continue;
        QJsonArray others;
        for (const QJsonValue member : host.patroniCluster->value(QLatin1String("members")).toArray()) {
            if (member[QLatin1String("name")].toString() != order.host)
                others << member;
        }
        host.patroniCluster->insert(QLatin1String("members"), others);
    }
    return facts;
}

Change awaitUnlisted(const Project &project, const QString &name, int ttl)
{
    const auto check = [project, name](const WaitInput &input) {
        const ClusterStatus status = clusterStatus(project, input.facts);
        const bool isGone = !status.leader.isEmpty() && !isListedMember(status, name);
        return WaitState{isGone ? WaitState::Kind::Met : WaitState::Kind::Pending};
    };
    const QString description = WorkflowText::tr("Patroni does not list %1 as a member").arg(name);
    Change change;
    change.summary = WorkflowText::tr("Wait until %1").arg(description);
    change.until = Wait{description, std::chrono::seconds(2 * ttl + 60), check};
    return change;
}

struct LeavingSteps {
    Plan before; ///< the deployment
    Plan after;
};

/// etcd and HAProxy serve until the deployment has moved their work to other hosts.
LeavingSteps leavingSteps(const Project &project, const RemovalOrder &order, const ClusterFacts &facts,
                          const PlanInputs &inputs)
{
    PlanBuilder before;
    PlanBuilder after;
    if (const std::optional<PlanContext> context = learnContext(project, facts, inputs, before)) {
        const Host &host = *project.findHost(order.host);
        const HostCleanup cleanup(*context, host, order.keepsEtcd);
        StepBuilder stop(stepId(host, "stop-member"), context->factsOf(host), WorkflowText::tr("Stop the member"));
        cleanup.releaseVirtualIp(stop);
        cleanup.stopJobs(stop);
        cleanup.stopMember(stop, false);
        before.add(std::move(stop));
        StepBuilder clean(stepId(host, "clean-up"), context->factsOf(host),
                          WorkflowText::tr("Remove Howdah's services and files"));
        cleanup.stopHaproxy(clean);
        cleanup.stopEtcd(clean);
        cleanup.removeFiles(clean);
        after.add(std::move(clean));
    }
    const Redactor redactor(inputs.secrets);
    return {before.finish(redactor), after.finish(redactor)};
}

/// Every step of `next` starts after all steps that `plan` has so far.
void appendPlan(Plan &plan, Plan next)
{
    QStringList last;
    for (const Step &step : plan.steps)
        last << step.id;
    for (const Step &step : plan.steps)
        last.removeIf([&](const QString &id) { return step.needs.contains(id); });
    for (Step &step : next.steps) {
        if (step.needs.isEmpty())
            step.needs = last;
        plan.steps.push_back(std::move(step));
    }
    plan.blocked.insert(plan.blocked.end(), next.blocked.begin(), next.blocked.end());
    plan.ownLosses.insert(plan.ownLosses.end(), next.ownLosses.begin(), next.ownLosses.end());
    plan.ownNotes.insert(plan.ownNotes.end(), next.ownNotes.begin(), next.ownNotes.end());
}

} // namespace

void forgetMember(Project &project, const QString &host, bool wasAdopted)
{
    if (wasAdopted && !project.hasAdoptedHost())
        project.postgres.adopted = true;
    std::erase_if(project.disks.allowWipe, [&](const WipePermission &wipe) { return wipe.host == host; });
    std::erase_if(project.postgres.stopOtherServers, [&](const ServerToStop &server) { return server.host == host; });
    if (project.backup.test.host == host)
        project.backup.test.host.clear();
    if (project.findHost(host) == nullptr)
        project.monitoring.hosts.removeAll(host);
    // The setting only selects the host that bootstraps a new cluster.
    if (project.postgres.firstLeader == host)
        project.postgres.firstLeader.clear();
}

Result<Project> projectAfter(const Project &project, const RemovalOrder &order)
{
    if (const std::optional<Error> foreign = refusalOfForeign(project))
        return fail(*foreign);
    if (const Result<> checked = checkRemovalOrder(project, order); !checked)
        return fail(checked.error());
    const Host &host = *project.findHost(order.host);
    Project after = project;
    for (Host &other : after.hosts) {
        if (other.name == order.etcdTo)
            other.roles.insert(Role::Etcd);
        if (other.name == host.name)
            other = {host.name, host.address, host.clusterAddress, {Role::Etcd}, host.ssh, {}, {}};
    }
    if (!order.keepsEtcd)
        std::erase_if(after.hosts, [&](const Host &other) { return other.name == host.name; });
    forgetMember(after, host.name, !host.adopt.isEmpty());
    if (const Result<> valid = checkRemainingProject(after, host); !valid)
        return fail(valid.error());
    return after;
}

Plan planRemoval(const Project &project, const RemovalOrder &order, const ClusterFacts &facts, const PlanInputs &inputs)
{
    const Result<Project> after = projectAfter(project, order);
    if (!after)
        return {{}, {after.error()}};
    if (const std::optional<Error> refusal = removalRefusal(project, *after, order, facts))
        return {{}, {*refusal}};
    Plan deployment = plan(*after, factsAfterStop(project, facts, order), inputs);
    if (!deployment.blocked.empty())
        return {{}, deployment.blocked};
    // A lost host blocks a deployment, so new defaults can be confirmed with its removal.
    std::vector<Loss> losses = deployment.losses();
    std::erase_if(losses, [](const Loss &loss) { return loss.isFormerDefault; });
    if (!losses.empty())
        return {{},
                {removalRefused(
                    WorkflowText::tr("cannot remove %1: the deployment that follows would destroy %2")
                        .arg(order.host, losses.front().what),
                    WorkflowText::tr(
                        "Deploy the project first, and confirm that loss there. To replace an etcd member, deploy the "
                        "new host without the etcd role, then remove the old one with --etcd-to."))}};

    LeavingSteps leaving = facts.contains(order.host) ? leavingSteps(project, order, facts, inputs) : LeavingSteps();
    Plan whole = std::move(leaving.before);
    const ClusterStatus status = clusterStatus(project, facts);
    appendStep(whole, status.leader, QStringLiteral("member-gone"), WorkflowText::tr("Check the list of members"))
        .changes.push_back(awaitUnlisted(project, order.host, status.patroni.ttl));
    appendPlan(whole, std::move(deployment));
    appendPlan(whole, std::move(leaving.after));
    if (const QString stop = order.host + QStringLiteral("/stop-member");
        whole.find(stop) != nullptr && saysRunning(facts.value(order.host)))
        drainReplica(whole, {stop, stop}, order.host, project, facts);
    return whole;
}

QStringList removalReductions(const Project &project, const RemovalOrder &order, const ClusterFacts &facts,
                              const Plan &plan)
{
    const Result<Project> after = projectAfter(project, order);
    const PlanSummary summary =
        after ? summarizePlan(*after, factsAfterStop(project, facts, order), plan) : PlanSummary();
    QStringList lines;
    for (const Reduction &reduction : summary.reductions)
        lines << reduction.text;
    return lines;
}

QStringList removalEffects(const Project &project, const RemovalOrder &order, const ClusterFacts &facts)
{
    if (!projectAfter(project, order))
        return {};
    const Host &host = *project.findHost(order.host);
    const ClusterStatus status = clusterStatus(project, facts);
    QStringList effects{
        facts.contains(host.name)
            ? WorkflowText::tr("Howdah's services and files are removed from %1. Its data stays.").arg(host.name)
            : WorkflowText::tr("%1 is unreachable, so its services stay enabled. Keep it powered off until it is "
                               "reinstalled.")
                  .arg(host.name)};
    for (const MemberStatus &member : status.members) {
        if (!member.isListed() && isListedMember(status, host.name))
            effects << WorkflowText::tr("Warning: %1 is stopped before %2 is streaming. To keep the number of "
                                        "replicas, deploy %2 first.")
                           .arg(host.name, member.name);
    }
    if (order.keepsEtcd)
        effects << WorkflowText::tr("As an exception, etcd stays: %1 remains an etcd member.").arg(host.name);
    if (!order.etcdTo.isEmpty())
        effects << WorkflowText::tr("%1 becomes an etcd member in its place.").arg(order.etcdTo);
    if (host.has(Role::Postgres) && status.members.size() == 3
        && synchronousModeInEffect(status) == SynchronousMode::Strict)
        effects << WorkflowText::tr(
            "Two members remain in strict synchronous mode, so writes stop whenever either is down. "
            "To avoid that, set patroni.synchronous_mode to on and deploy.");
    const bool isSynchronousStandby = std::ranges::any_of(
        status.members, [&](const MemberStatus &one) { return one.name == host.name && isSynchronous(one.role); });
    if (isSynchronousStandby)
        effects << (hasOtherStandby(project, status, host.name)
                        ? WorkflowText::tr("%1 is a synchronous standby. Commits may wait a few seconds while Patroni "
                                           "chooses another one.")
                        : WorkflowText::tr("%1 is the only synchronous standby. Without it, commits are not "
                                           "replicated synchronously."))
                       .arg(host.name);
    if (host.has(Role::Haproxy))
        effects << WorkflowText::tr("Connections through %1 stop working. Point clients to another address first.")
                       .arg(host.name);
    if (facts.value(host.name).network.holds(project.haproxy.virtualIp))
        effects << WorkflowText::tr(
            "The virtual IP address moves to another load balancer; its clients must reconnect.");
    return effects;
}

} // namespace howdah
