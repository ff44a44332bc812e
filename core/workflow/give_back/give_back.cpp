#include "core/workflow/give_back/give_back.h"

#include "core/adopt/adoption.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/metrics/monitoring_removal.h"
#include "core/plan/recipes/pooler/pooler_role.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/plan/recipes/virtual_ip/virtual_ip_recipe.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/layout/restore_test_names.h"
#include "core/project/repositories.h"
#include "core/record/cluster_record.h"
#include "core/resource/act.h"
#include "core/resource/originals.h"
#include "core/resource/service.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

bool was(const char *role, const HostFacts &facts)
{
    return facts.file(take_over::role).content == Secret(QByteArray(role).append('\n'));
}

bool isMember(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    return facts.control.contains(context.dataDirectory(host))
           || facts.unit(context.paths.patroniUnit()).enabled == QLatin1String("enabled");
}

void planLeaving(const PlanContext &context, const Host &host, bool isPrimary, PlanBuilder &plan)
{
    StepBuilder step(stepId(host, "leave"), context.factsOf(host), AdoptText::tr("Leave the cluster"));
    for (const Host &other : context.project.hosts)
        step.needs(stepId(other, "stop-monitoring"));
    const QString unit = context.paths.patroniUnit();
    if (!isPrimary && isMember(context, host))
        step.add(Act::always(
            AdoptText::tr("Stop Patroni to prevent a failover from the original primary"),
            {Command::script(hostScript("leave_cluster.sh"), {unit, context.dataDirectory(host)})
                 .within(300s)
                 .shownAs(
                     AdoptText::tr("unless this member is the leader: systemctl disable --now %1, then remove the unit")
                         .arg(unit))},
            {QStringLiteral("PostgreSQL")}));
    for (const QString &timer : backupTimers(context.project))
        step.add(StoppedService{timer, AdoptText::tr("the original server uses its own backup method")});
    step.add(StoppedService{RestoreTestNames(context.project).timer(),
                            AdoptText::tr("the original server uses its own backup method")});
    step.add(StoppedService{MemberCheckNames{context.project.cluster}.unit(),
                            AdoptText::tr("Howdah no longer manages the server")});
    if (const QString record = recordFile(context.project.cluster);
        context.factsOf(host).file(record).kind != FileKind::Absent)
        step.add(Act::always(AdoptText::tr("Remove the deployment record"),
                             {Command::program({QStringLiteral("rm"), QStringLiteral("-f"), record})}));
    plan.add(std::move(step));
}

/// On an adopted host, the give-back script has already done this before it started the server.
Act restoreOriginals(const PlanContext &context, const Host &host)
{
    const QStringList inUse = filesInUseAfterGiveBack(context, host);
    return Act::always(
        AdoptText::tr("Restore the original files from %1").arg(originals::directory),
        {Command::script(hostScript("restore_original_files.sh"), inUse)
             .shownAs(AdoptText::tr("restore each replaced file, except %1").arg(inUse.join(QStringLiteral(", "))))});
}

/// A step of its own, so that a failure does not keep the standbys from being given back.
void planArchiveCheck(const PlanContext &context, const Host &primary, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(primary);
    if (!was("primary", facts) && facts.file(take_over::unverified).kind == FileKind::Absent)
        return;
    StepBuilder step(stepId(primary, "verify-archiving"), facts, AdoptText::tr("Verify archiving"));
    step.needs(stepId(primary, "give-back"));
    step.add(Act::always(AdoptText::tr("Archive one WAL segment with the original configuration"),
                         {Command::script(hostScript("verify_archiving.sh"), {primary.adopt, take_over::unverified})
                              .within(2h)
                              .shownAs(AdoptText::tr(
                                  "unless archive_mode is off: SELECT pg_switch_wal(), and wait for the archiver"))}));
    plan.add(std::move(step));
}

void planReturn(const PlanContext &context, const Host &host, const QStringList &before, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const QString data = context.dataDirectory(host);
    StepBuilder step(stepId(host, "give-back"), facts, AdoptText::tr("Undo the adoption"));
    step.needs(before);
    if (was("primary", facts) || was("standby", facts))
        step.add(Act::always(
            AdoptText::tr("Rename %1 to %2, and start the original server with its own settings").arg(data, host.adopt),
            {Command::program({take_over::giveBack}).detached(QStringLiteral("give-back")).within(2h)},
            {QStringLiteral("PostgreSQL")}));
    else if (isMember(context, host))
        step.add(Act::always(AdoptText::tr("Rename %1 and keep it").arg(data),
                             {Command::script(hostScript("rename_member_data.sh"), {data})
                                  .shownAs(AdoptText::tr("mv %1 %1.before-give-back-<time>").arg(data))}));
    if (facts.file(originals::pending).kind != FileKind::Absent)
        step.add(restoreOriginals(context, host));
    if (was("primary", facts))
        step.note({{AdoptText::tr(
                        "disables failover and the cluster's backups, and leaves the load balancers without a backend"),
                    AdoptText::tr("point clients at %1 again, and take a new backup with your previous backup method")
                        .arg(host.name)}});
    plan.add(std::move(step));
}

/// Monitoring stops before the cluster does, so that nobody is paged, and is removed when no Patroni needs etcd any more.
void planMonitoringEnd(const PlanContext &context, QStringList before, PlanBuilder &plan)
{
    for (const Host &host : context.project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        const MonitoringRemoval removal(context.project.cluster, facts, MonitoringRemoval::Scope::MetricsAndAlerting);
        if (!removal.isDue())
            continue;
        StepBuilder stop(stepId(host, "stop-monitoring"), facts, AdoptText::tr("Stop monitoring"));
        removal.stopServices(stop);
        StepBuilder remove(stepId(host, "remove-monitoring"), facts, AdoptText::tr("Remove monitoring"));
        remove.needs(before << stop.id());
        closeEtcdMetricsPort(context, host, remove);
        removal.removeFiles(remove);
        before = QStringList{remove.id()};
        plan.add(std::move(stop));
        plan.add(std::move(remove));
    }
}

/// keepalived's check requires the pooler, so the address is removed first.
void planEndpointRemoval(const PlanContext &context, const QStringList &before, PlanBuilder &plan)
{
    for (const Host &host : context.project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        StepBuilder step(stepId(host, "virtual-ip-remove"), facts, AdoptText::tr("Remove the virtual IP address"));
        step.needs(before);
        removeVirtualIp(context.project, facts, step);
        plan.add(std::move(step));
        planServiceRemoval(ServiceId::PgBouncer, context, host, "pooler",
                           before + QStringList{stepId(host, "virtual-ip-remove")}, plan);
    }
}

} // namespace

Plan planGiveBack(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs)
{
    PlanBuilder builder;
    const Redactor redactor(inputs.secrets);
    if (project.postgres.adopted && !project.hasAdoptedHost()) {
        builder.refuse(refusal(
            "not-adopted",
            AdoptText::tr(
                "the adoption of cluster %1 cannot be undone: the adopted hosts have been removed from the project")
                .arg(project.cluster),
            AdoptText::tr("only the original primary has the original configuration; if it is still a member, restore "
                          "its \"adopt\" key in the project file")));
        return builder.finish(redactor);
    }
    const std::optional<PlanContext> context = learnContext(project, facts, inputs, builder);
    if (!context)
        return builder.finish(redactor);
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    const auto taken = std::find_if(members.begin(), members.end(),
                                    [&](const Host *host) { return was("primary", context->factsOf(*host)); });
    const Host *primary = taken != members.end() ? *taken : oldPrimary(*context);
    if (primary == nullptr) {
        builder.refuse(refusal("not-adopted",
                               AdoptText::tr("no host of %1 has an adopted primary").arg(project.cluster),
                               AdoptText::tr("the adopted host must have the \"adopt\" key in the project")));
        return builder.finish(redactor);
    }
    // Once it has its data back, those of members that are stopped count no more.
    if (context->leader != primary
        && (oldDataOf(*context, *primary) == nullptr || saysLeader(context->factsOf(*context->leader)))) {
        builder.refuse(refusal(
            "leader-required",
            AdoptText::tr("%1 has the newest data, but the original primary is %2")
                .arg(context->leader->name, primary->name),
            advise(AdoptText::tr("run %1, then undo the adoption"),
                   {taskCommand(TaskId::Switchover, QStringLiteral("PROJECT --candidate %1").arg(primary->name))})));
        return builder.finish(redactor);
    }
    if (const std::optional<Error> backlog = refusalOfBacklog(project.cluster, facts.values())) {
        builder.refuse(*backlog);
        return builder.finish(redactor);
    }
    // The original pg_hba.conf would not restrict the pooler's role.
    planPoolerRoleRemoval(*context, *primary, builder);
    QStringList left;
    for (const Host *host : members) {
        planLeaving(*context, *host, host == primary, builder);
        left << stepId(*host, "leave");
    }
    for (const Host *host : members)
        planReturn(*context, *host, host == primary ? left : QStringList{stepId(*primary, "give-back")}, builder);
    planArchiveCheck(*context, *primary, builder);
    QStringList returned;
    for (const Host *host : members)
        returned << stepId(*host, "give-back");
    planMonitoringEnd(*context, returned, builder);
    planEndpointRemoval(*context, returned, builder);
    return builder.finish(redactor);
}

} // namespace howdah
