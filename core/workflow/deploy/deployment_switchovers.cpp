#include "core/workflow/deploy/deployment_switchovers.h"

#include "core/cluster/operation/switchover_candidates.h"
#include "core/plan/recipes/os/disk_move.h"
#include "core/project/required_secrets.h"
#include "core/workflow/host/evacuation.h"
#include "core/workflow/operation/operation_change.h"

#include <algorithm>

namespace howdah {

namespace {

/// An earlier step may have changed the password on the hosts.
Secret deployedRestPassword(const PlanContext &context)
{
    return context.inputs.secrets.value(QLatin1String(secret_name::restApi));
}

/// That step, and those that need it, directly or not.
QStringList stepsFrom(const Plan &plan, const QString &first)
{
    QStringList ids{first};
    const auto isAmong = [&](const QString &id) { return ids.contains(id); };
    for (const Step &step : plan.steps) {
        if (std::ranges::any_of(step.needs, isAmong)
            || std::ranges::any_of(step.quorums,
                                   [&](const StepQuorum &quorum) { return std::ranges::any_of(quorum.of, isAmong); }))
            ids << step.id;
    }
    return ids;
}

/// The steps that need the restart run on the new leader, and all others before the switchover. A deployment does not read whether the replicas
/// could serve the logical slots, so a leader with one restarts in place.
bool switchOverBeforeRestart(const PlanContext &context, Plan &plan, const QString &restart)
{
    static const QStringList onAnyLeader{"libraries", "databases", "pooler-role", "users"};
    const Host &leader = *context.leader;
    const ClusterStatus status = clusterStatus(context.project, context.facts);
    const Host *successor = context.project.findHost(successorForRestart(status));
    const PostgresFacts *server = context.factsOf(leader).postgres.found();
    if (successor == nullptr || server == nullptr || !server->logicalSlots.empty()
        || context.platformOf(*successor).binDir != context.platformOf(leader).binDir)
        return false;
    const QStringList later = stepsFrom(plan, restart);
    const auto isBoundToLeader = [&](const Step &step) {
        return step.host == leader.name && later.contains(step.id) && !onAnyLeader.contains(step.id.section(u'/', 1));
    };
    // A move of the disks expects the leader that the plan has found.
    if (std::ranges::any_of(plan.steps, isBoundToLeader) || !later.filter(QStringLiteral("/move-disks")).isEmpty())
        return false;
    const auto first = std::stable_partition(plan.steps.begin(), plan.steps.end(),
                                             [&](const Step &step) { return !later.contains(step.id); });
    first->needs.clear();
    std::transform(plan.steps.begin(), first, std::back_inserter(first->needs), std::mem_fn(&Step::id));
    for (auto step = first + 1; step != plan.steps.end(); ++step) {
        if (step->host == leader.name)
            step->host = successor->name;
    }
    insertOperationBefore(plan, restart, Switchover{successor->name, {}, true},
                          {context.project, status, deployedRestPassword(context), {}, context.facts});
    return true;
}

void evacuateBeforeMove(const PlanContext &context, Plan &plan, const QString &step)
{
    const Host &host = *context.project.findHost(plan.find(step)->host);
    if (context.project.withRole(Role::Postgres).size() < 2)
        return;
    evacuate(plan, context,
             {host,
              step,
              true,
              movesEtcd(context, host) && context.project.withRole(Role::Etcd).size() > 1,
              deployedRestPassword(context),
              {requireOtherMembers(context, host)}});
}

} // namespace

PlanOptions withSwitchovers()
{
    return {.switchOverBefore = switchOverBeforeRestart, .evacuateBefore = evacuateBeforeMove};
}

} // namespace howdah
