#include "core/workflow/removal/decommission_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/status/cluster_status.h"
#include "core/cluster/status/migration_status.h"
#include "core/project/backup_host.h"
#include "core/project/repositories.h"
#include "core/project/tls_names.h"
#include "core/record/cluster_record.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"
#include "core/workflow/removal/host_cleanup.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// Such a member would keep running, and could be promoted.
void refuseUnknownMembers(const PlanContext &context, PlanBuilder &plan)
{
    for (const MemberStatus &member : clusterStatus(context.project, context.facts).members) {
        if (member.inProject)
            continue;
        plan.refuse(refusal(
            "member-not-in-project",
            WorkflowText::tr("cannot decommission cluster %1: its member %2 is not in the project, or is unreachable "
                             "but still running")
                .arg(context.project.cluster, member.name),
            WorkflowText::tr("Add %1 to the project and restore SSH access to it, or power it off.").arg(member.name)));
    }
}

/// Its services would keep running, or its last WAL would not be archived.
void refuseWhatTheProjectLacks(const Project &project, const ClusterFacts &facts, PlanBuilder &plan)
{
    const std::optional<ClusterRecord> record = recordIn(facts, project.cluster).record;
    if (!record)
        return;
    QStringList missing;
    for (const Host &host : record->project.hosts) {
        if (project.findHost(host.name) == nullptr)
            missing << host.name;
    }
    for (const Repository &repository : repositoriesOf(record->project)) {
        if (repositoryOf(project, repository.number).type == RepositoryType::None)
            missing << shortLine(locationText(repository));
    }
    if (!missing.isEmpty())
        plan.refuse(refusal(
            "stale-files",
            WorkflowText::tr("cannot decommission cluster %1: the project lacks %2, which the last deployment had")
                .arg(project.cluster, missing.join(QStringLiteral(", "))),
            advise(WorkflowText::tr("Update the project with %1, or add what is missing."),
                   {taskCommand(TaskId::Pull, "PROJECT")}),
            revisionText(record->latest())));
}

/// The snapshot as if the project had only the hosts that answered.
Snapshot withoutLostHosts(const Snapshot &all)
{
    Snapshot snapshot = all;
    std::erase_if(snapshot.project.hosts, [&](const Host &host) { return !snapshot.facts.contains(host.name); });
    return snapshot;
}

bool hasLeaderToArchive(const PlanContext &context)
{
    if (context.leader == nullptr || context.project.backup.type == RepositoryType::None)
        return false;
    const HostFacts &facts = context.factsOf(*context.leader);
    return hasPatroniOfHowdah(context, *context.leader)
           && facts.control.contains(context.dataDirectory(*context.leader));
}

/// Before anything is stopped: a repository that does not work must not be noticed only when the cluster is down.
void planArchiveTest(const PlanContext &context, PlanBuilder &plan)
{
    const Host &leader = *context.leader;
    const HostFacts &facts = context.factsOf(leader);
    if (facts.postgres.lacks([](const PostgresFacts &server) { return !server.inRecovery; }))
        return;
    StepBuilder step(stepId(leader, "test-archive"), facts, WorkflowText::tr("Verify archiving"));
    step.add(Act::always(WorkflowText::tr("Switch to a new WAL segment, and wait until the previous one is archived"),
                         {archiveWal(context.project)}));
    step.note({{WorkflowText::tr("stops with an error if the last WAL cannot be archived"),
                WorkflowText::tr("if the repository is lost, use --skip-archive")}});
    plan.add(std::move(step));
}

Act archiveLastWal(const PlanContext &context)
{
    return Act::always(WorkflowText::tr("Archive the remaining WAL"),
                       {Command::script(hostScript("archive_last_wal.sh"),
                                        {context.project.cluster, context.dataDirectory(*context.leader)})
                            .as(QStringLiteral("postgres"))
                            .within(2h)
                            .shownAs(QStringLiteral("pgbackrest archive-push …"))});
}

QStringList stepsOfAllHosts(const Project &project, const char *name)
{
    QStringList ids;
    for (const Host &host : project.hosts)
        ids << stepId(host, name);
    return ids;
}

/// The replicas stop before the leader, so that none is promoted. No file is removed until the last WAL is archived.
void planShutdown(const PlanContext &context, const Host &host, bool archives, PlanBuilder &plan)
{
    const Project &project = context.project;
    const HostFacts &facts = context.factsOf(host);
    const HostCleanup cleanup(context, host);
    const bool isLeader = &host == context.leader;

    StepBuilder clients(stepId(host, "stop-clients"), facts,
                        WorkflowText::tr("Stop load balancing and scheduled jobs"));
    clients.needs(stepsOfAllHosts(project, "test-archive"));
    cleanup.releaseVirtualIp(clients);
    cleanup.stopHaproxy(clients);
    cleanup.stopJobs(clients);
    plan.add(std::move(clients));

    StepBuilder member(stepId(host, isLeader ? "stop-leader" : "stop-replica"), facts,
                       isLeader ? WorkflowText::tr("Stop the leader") : WorkflowText::tr("Stop the replica"));
    member.needs(stepsOfAllHosts(project, "stop-clients"));
    if (isLeader)
        member.needs(stepsOfAllHosts(project, "stop-replica"));
    cleanup.stopMember(member, isLeader);
    if (isLeader && archives)
        member.add(archiveLastWal(context));
    plan.add(std::move(member));

    StepBuilder clean(stepId(host, "decommission"), facts, WorkflowText::tr("Remove Howdah's services and files"));
    clean.needs(stepsOfAllHosts(project, context.leader != nullptr ? "stop-leader" : "stop-replica"));
    cleanup.stopEtcd(clean);
    cleanup.removeFiles(clean);
    plan.add(std::move(clean));
}

bool hasUnarchivedWal(const PlanContext &context)
{
    const HostFacts &facts = context.factsOf(*context.leader);
    const ControlData control = facts.control.value(context.dataDirectory(*context.leader));
    return !saysLeader(facts) && control.state != QLatin1String("shut down");
}

} // namespace

WorkflowInfo DecommissionWorkflow::info(const Project &project) const
{
    return {.name = QStringLiteral("decommission"),
            .task = QStringLiteral("decommissions cluster %1").arg(project.cluster),
            .locks = skipsLostHosts_ ? WorkflowInfo::Locks::ReachableHosts : WorkflowInfo::Locks::AllHosts,
            .isDeployment = true,
            .title = WorkflowText::tr("Decommissioning"),
            .removesHowdah = true};
}

Result<Survey> DecommissionWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    Result<Survey> found = session.survey({.request = cleanupRequest, .timeSync = false}, stop);
    if (!skipsLostHosts_)
        return requireAllHosts(session.project(), std::move(found));
    found = requireAnyHost(session.project(), std::move(found));
    if (found)
        found->failures.clear(); // the plan does without those hosts
    return found;
}

Plan DecommissionWorkflow::plan(const Snapshot &all) const
{
    PlanBuilder builder;
    refuseWhatTheProjectLacks(all.project, all.facts, builder);
    if (const std::optional<Error> migration = refusalDuringMigration(all.facts))
        builder.refuse(*migration);
    const Snapshot snapshot = withoutLostHosts(all);
    if (const std::optional<PlanContext> context =
            learnContext(snapshot.project, snapshot.facts, snapshot.inputs, builder)) {
        refuseUnknownMembers(*context, builder);
        if (const std::optional<Error> backlog = refusalOfBacklog(all.project.cluster, all.facts.values());
            backlog && !skipsArchive_)
            builder.refuse(*backlog);
        const bool archives = !skipsArchive_ && hasLeaderToArchive(*context);
        if (archives)
            planArchiveTest(*context, builder);
        for (const Host &host : snapshot.project.hosts)
            planShutdown(*context, host, archives, builder);
    }
    Plan whole = builder.finish(Redactor(snapshot.inputs.secrets));
    if (!whole.steps.empty())
        whole.steps.back().changes.back().losses.push_back(
            {WorkflowText::tr("the services of cluster %1, and its deployment record and history on the hosts")
                 .arg(snapshot.project.cluster),
             {WorkflowText::tr("The data directories, the kept copies and the backups remain.")},
             false});
    return whole;
}

OperationForecast DecommissionWorkflow::forecast(const Snapshot &all, const Plan &plan) const
{
    const Snapshot snapshot = withoutLostHosts(all);
    OperationForecast seen = Workflow::forecast(snapshot, plan);
    seen.title = WorkflowText::tr("Decommission cluster %1").arg(snapshot.project.cluster);
    seen.effects =
        QStringList{WorkflowText::tr("All clients are disconnected, and the cluster does not start again."),
                    WorkflowText::tr("The data directories, the backups and the files needed to read them stay.")};
    seen.downtime = seen.effects.first();
    for (const Host &host : all.project.hosts) {
        if (!all.facts.contains(host.name))
            seen.warn(
                WorkflowText::tr(
                    "%1 is unreachable, so its services stay enabled. Keep it powered off until it is reinstalled.")
                    .arg(host.name));
    }
    PlanBuilder unused;
    const std::optional<PlanContext> context = learnContext(snapshot.project, snapshot.facts, snapshot.inputs, unused);
    if (context && hasLeaderToArchive(*context) && (skipsArchive_ || hasUnarchivedWal(*context)))
        seen.warn(WorkflowText::tr("The latest transactions may be only in the data directory on %1, and not in "
                                   "the backup repository.")
                      .arg(context->leader->name));
    return seen;
}

Outcome DecommissionWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                     const std::stop_token &stop)
{
    if (prepared.plan.isEmpty())
        return decommissionOutcome(
            WorkflowText::tr("No service or file of cluster %1 is left to remove. Nothing was changed.")
                .arg(prepared.project.cluster),
            withoutLostHosts(prepared));
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    const Result<Survey> found = survey(session, stop);
    if (!found)
        return {found.error()};
    Prepared now = prepared;
    now.facts = found->facts;
    if (!plan(now).isEmpty())
        return {Error{ErrorKind::NotConverged,
                      WorkflowText::tr("all steps ran, but the hosts are not in the planned state"),
                      WorkflowText::tr(
                          "Run the command again. If the same steps remain, something on the hosts is reverting them."),
                      {}}};
    return decommissionOutcome(WorkflowText::tr("Cluster %1 is decommissioned.").arg(prepared.project.cluster),
                               withoutLostHosts(now));
}

Outcome decommissionOutcome(const QString &summary, const Snapshot &snapshot)
{
    const Project &project = snapshot.project;
    Outcome outcome{std::nullopt, summary};
    PlanBuilder unused;
    const std::optional<PlanContext> context = learnContext(project, snapshot.facts, snapshot.inputs, unused);
    if (!context || !context->initialized || context->leader == nullptr)
        return outcome;
    for (const Host &host : project.hosts) {
        if (const QStringList kept = HostCleanup(*context, host).keptData(); !kept.isEmpty())
            outcome.details << WorkflowText::tr("Kept on %1: %2").arg(host.name, kept.join(QStringLiteral(", ")));
    }
    outcome.details << WorkflowText::tr(
                           "Also kept: mounts, packages, the files of PostgreSQL in %1, and the project and secrets "
                           "on this computer.")
                           .arg(tlsDirectory(project.cluster));
    outcome.add({WorkflowText::tr("%1 has the newest data. To start it there, run:").arg(context->leader->name),
                 manualStartCommand(*context, *context->leader), Snippet::Language::Shell});
    for (const Repository &repository : repositoriesOf(project))
        outcome.details << WorkflowText::tr("Backups kept in: %1").arg(locationText(repository));
    if (hasBackupHost(project))
        outcome.details << WorkflowText::tr(
            "The backup host no longer serves them. To restore one, use the recovery kit or its runbook.");
    else if (project.backup.type != RepositoryType::None)
        outcome.add({WorkflowText::tr("%1 on the PostgreSQL hosts gives access to the backups. To restore one, run:")
                         .arg(QLatin1String(ClusterPaths::pgbackrestConfig)),
                     QStringLiteral("sudo -u postgres pgbackrest --stanza=%1 --pg1-path=DIRECTORY "
                                    "--archive-mode=off restore")
                         .arg(project.cluster),
                     Snippet::Language::Shell});
    return outcome;
}

} // namespace howdah
