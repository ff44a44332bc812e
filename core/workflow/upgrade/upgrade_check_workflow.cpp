#include "core/workflow/upgrade/upgrade_check_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/plan_builder.h"
#include "core/plan/recipes/recipes.h"
#include "core/resource/carried_packages.h"
#include "core/resource/packages.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/point_in_time/restore_picture.h"
#include "core/workflow/restore/recovery_plan.h"
#include "core/workflow/upgrade/upgrade_commands.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

Result<UpgradeState> upgradeToCheck(const Snapshot &snapshot, int to)
{
    const Result<std::optional<UpgradeState>> found = upgradeStateIn(snapshot.project, snapshot.facts);
    if (!found)
        return fail(found.error());
    if (const std::optional<UpgradeState> &unfinished = *found)
        return fail(unfinishedUpgrade(snapshot.project.cluster, *unfinished));
    return newUpgrade(snapshot, to, {});
}

/// Extensions that were installed by hand need their package too, if the old version's has the usual name.
Project withInstalledExtensions(const Snapshot &snapshot, const UpgradeState &state)
{
    Project project = withPostgresVersion(snapshot.project, state.to);
    const HostFacts leader = snapshot.facts.value(state.leader);
    const Result<Platform> platform = platformFor(project, leader.os);
    if (leader.postgres.found() == nullptr) // the check names the extensions that are missing
        return project;
    for (const DatabaseFact &database : leader.postgres.found()->databases) {
        const QStringList *extensions = database.extensions.found();
        for (const QString &extension : extensions != nullptr ? *extensions : QStringList()) {
            if (platform && leader.installed.contains(platform->familyPackageOf(extension, state.from)))
                project.postgres.extensions << extension;
        }
    }
    return project;
}

Plan planTargetPackages(const Snapshot &snapshot, const UpgradeState &state)
{
    PlanBuilder builder;
    const Project project = withInstalledExtensions(snapshot, state);
    if (const std::optional<PlanContext> context = learnContext(project, snapshot.facts, snapshot.inputs, builder)) {
        planPackages(*context, builder);
        const std::vector<const Host *> members = project.withRole(Role::Postgres);
        const QString folder =
            project.packages.folder.isEmpty() ? QString() : QLatin1String(CarriedPackages::directory);
        for (const Host *member : members.size() > 1 ? members : std::vector<const Host *>()) {
            StepBuilder step(stepId(*member, "rsync"), context->factsOf(*member), WorkflowText::tr("Install rsync"));
            step.needs(stepId(*member, "packages"));
            step.add(Packages{{QStringLiteral("rsync")}, folder});
            builder.add(std::move(step));
        }
    }
    return builder.finish(Redactor(snapshot.inputs.secrets));
}

bool hasFailedInstallation(const RunReport &report)
{
    return std::ranges::any_of(report.startedSteps, [&](const QString &id) {
        return id.endsWith(QLatin1String("/packages")) && !report.finishedSteps.contains(id);
    });
}

Outcome outcomeOfReport(const UpgradeReport &report, const QString &cluster, const QString &success)
{
    const std::vector<Error> blockers = report.blockers();
    if (blockers.empty())
        return {std::nullopt, success, report.estimates()};
    return {refusal("upgrade-blocked",
                    WorkflowText::tr("cluster %1 cannot be upgraded to PostgreSQL %2 yet; blockers: %3")
                        .arg(cluster, QString::number(report.to), QString::number(blockers.size())),
                    WorkflowText::tr("Resolve the blockers, and check again. The cluster was not interrupted."))};
}

RecoveryPicture rehearsalCopy(const Snapshot &snapshot, const QString &member)
{
    return restorePicture(snapshot.project, snapshot.facts, {.on = member, .onlyCopy = true, .temporary = true},
                          snapshot.when);
}

} // namespace

WorkflowInfo UpgradeCheckWorkflow::info(const Project &project) const
{
    return {QStringLiteral("upgrade-check"),
            QStringLiteral("checks cluster %1 for a major upgrade").arg(project.cluster),
            WorkflowInfo::Locks::AllHosts};
}

Result<Survey> UpgradeCheckWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return surveyForUpgrade(session, to_, stop);
}

Plan UpgradeCheckWorkflow::plan(const Snapshot &snapshot) const
{
    const Result<UpgradeState> state = upgradeToCheck(snapshot, to_);
    if (!state)
        return {{}, {state.error()}};
    Plan plan = planTargetPackages(snapshot, *state);
    const UpgradeCommands commands(snapshot, *state);
    for (const QString &member : memberNames(snapshot.project)) {
        QStringList installing;
        for (const Step &step : plan.steps) {
            if (step.host == member)
                installing << step.id;
        }
        const QString title = WorkflowText::tr("Check the member for PostgreSQL %1").arg(to_);
        Step &step = appendStep(plan, member, QStringLiteral("upgrade-check"), title);
        step.needs = installing;
        step.changes = {{title, {}, {commands.discard(member), commands.check(member)}, {}, {}}};
    }
    return plan;
}

OperationForecast UpgradeCheckWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    return {.title = WorkflowText::tr("Check cluster %1 for PostgreSQL %2").arg(snapshot.project.cluster).arg(to_),
            .effects = {WorkflowText::tr("PostgreSQL %1 and its extensions are installed next to the running version. "
                                         "The cluster stays available.")
                            .arg(to_)},
            .peril = {snapshot.project.cluster, {}},
            .refused = plan.blocked.empty() ? std::nullopt : std::optional(plan.blocked.front())};
}

Outcome UpgradeCheckWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                     const std::stop_token &)
{
    report_.reset();
    const Result<UpgradeState> state = upgradeToCheck(prepared, to_);
    if (std::optional<Error> failure = state ? failureOf(report) : state.error()) {
        if (failure->kind == ErrorKind::RemoteExit && hasFailedInstallation(report)) {
            failure->kind = ErrorKind::Blocked;
            failure->hint = joinAdvice(
                {failure->hint,
                 WorkflowText::tr("The package source must offer PostgreSQL %1 and every extension in use for it.")
                     .arg(to_)});
        }
        return {failure};
    }
    QMap<QString, QJsonObject> outputs;
    for (const QString &member : memberNames(prepared.project))
        outputs.insert(member, upgradeOutput(report.outputs.value(member + QStringLiteral("/upgrade-check"))));
    const UpgradeReport &found = report_.emplace(reportOfCheck(prepared, *state, outputs));
    Outcome outcome =
        outcomeOfReport(found, prepared.project.cluster,
                        WorkflowText::tr("cluster %1 can be upgraded from PostgreSQL %2 to %3")
                            .arg(prepared.project.cluster, QString::number(found.from), QString::number(to_)));
    if (!outcome.error && found.checksums)
        outcome.details << (*found.checksums ? WorkflowText::tr("Data checksums are on, and stay on.")
                                             : WorkflowText::tr("Data checksums are off, and stay off."));
    return outcome;
}

WorkflowInfo UpgradeRehearsalWorkflow::info(const Project &project) const
{
    return {QStringLiteral("upgrade-rehearsal"),
            QStringLiteral("rehearses a major upgrade of cluster %1").arg(project.cluster),
            WorkflowInfo::Locks::AllHosts};
}

Result<Survey> UpgradeRehearsalWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return surveyForUpgrade(session, report_.to, stop);
}

/// A replica, to keep the load away from the leader; otherwise whichever member has the space.
Result<> UpgradeRehearsalWorkflow::decide(Snapshot &snapshot, ClusterSession &, const std::stop_token &)
{
    const QString leader = clusterStatus(snapshot.project, snapshot.facts).leader;
    member_ = rehearsalCopy(snapshot, {}).restore.on;
    for (const QString &member : memberNames(snapshot.project)) {
        if (member != leader && !rehearsalCopy(snapshot, member).forecast.refused)
            member_ = member;
    }
    return {};
}

Plan UpgradeRehearsalWorkflow::plan(const Snapshot &snapshot) const
{
    const Result<UpgradeState> state = upgradeToCheck(snapshot, report_.to);
    if (!state)
        return {{}, {state.error()}};
    const RecoveryPicture picture = rehearsalCopy(snapshot, member_);
    Plan plan = planRecovery(snapshot.project, picture, {});
    if (!plan.blocked.empty())
        return plan;
    const UpgradeCommands commands(snapshot, *state);
    const QString &member = picture.restore.on;
    const QString data = dataDirectoryOn(snapshot, member);
    const QString source = restoredCopy(data, picture.restore);
    const std::vector<Command> cleanUp{commands.discard(member), commands.discard(member, source.mid(data.size()))};
    plan.steps.back().undo = cleanUp;
    const auto append = [&](const char *name, const QString &title, const std::vector<Command> &list) {
        appendStep(plan, member, QLatin1String(name), title).changes = {{title, {}, list, {}, {}}};
    };
    append("rehearse", WorkflowText::tr("Upgrade the copy to PostgreSQL %1").arg(report_.to),
           {commands.discard(member), commands.rehearse(member, source)});
    append("clean-up", WorkflowText::tr("Remove the copy"), cleanUp);
    return plan;
}

OperationForecast UpgradeRehearsalWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    return {.title = WorkflowText::tr("Rehearse the upgrade of cluster %1 to PostgreSQL %2")
                         .arg(snapshot.project.cluster)
                         .arg(report_.to),
            .effects = {WorkflowText::tr("%1 restores a temporary copy of the cluster, and removes it afterward. The "
                                         "cluster stays available.")
                            .arg(member_)},
            .peril = {snapshot.project.cluster, {}},
            .refused = plan.blocked.empty() ? std::nullopt : std::optional(plan.blocked.front())};
}

Outcome UpgradeRehearsalWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                                         const std::stop_token &)
{
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    const QString member = prepared.plan.steps.back().host;
    addRehearsal(report_, prepared, member, upgradeOutput(report.outputs.value(member + QStringLiteral("/rehearse"))));
    return outcomeOfReport(report_, prepared.project.cluster,
                           WorkflowText::tr("a copy of cluster %1 was upgraded to PostgreSQL %2 on %3")
                               .arg(prepared.project.cluster, QString::number(report_.to), member));
}

} // namespace howdah
