#include "core/workflow/migrate/migration_plan.h"

#include "core/base/task_table.h"
#include "core/cluster/status/cluster_status.h"
#include "core/plan/context.h"
#include "core/project/access/users.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"
#include "core/workflow/upgrade/upgrade_cluster.h"
#include "core/workflow/workflow_text.h"

#include <QJsonDocument>

namespace howdah {

namespace {

constexpr std::chrono::hours longestMigrationJob{24 * 30};

QString migrationUnit(const MigrationCourse &course, const char *job)
{
    return QStringLiteral("migration-%1-%2").arg(QLatin1String(job), course.snapshot.project.cluster);
}

QString progressOfMigration(const QString &line)
{
    const QLatin1String mark("howdah-progress ");
    return line.startsWith(mark)
               ? migrationProgressText(QJsonDocument::fromJson(line.mid(mark.size()).toUtf8()).object())
               : QString();
}

Change &addMigrationStep(Plan &plan, const QString &host, const char *name, const QString &title,
                         const Command &command)
{
    Step &step = appendStep(plan, host, QLatin1String(name), title);
    step.changes.push_back({title, {}, {command.shownAs(title)}, {}, {}});
    step.changes.back().progress = progressOfMigration;
    return step.changes.back();
}

Loss lossOfCopy(const MigrationCourse &course)
{
    return {WorkflowText::tr("the copy from %1 in this cluster, with whatever was written to it")
                .arg(course.request().value(u"source").toString()),
            {},
            false};
}

void planMigrationRequest(const MigrationCourse &course, Plan &plan)
{
    QStringList members = course.replacesPassword() && course.migration ? course.migration->members : QStringList();
    if (course.order.action == MigrationOrder::Action::Start && !course.inspection.request.isEmpty())
        members = memberNames(course.snapshot.project);
    for (const QString &member : members)
        addMigrationStep(plan, member, "migration-request", WorkflowText::tr("Store the source's address and password"),
                         course.program("migrate.prepare", "install"));
}

void planMigrationStart(const MigrationCourse &course, Plan &plan)
{
    if (course.hasBegun() && course.migration && course.migration->hasCopy && !course.continuesCopy())
        addMigrationStep(plan, course.leader, "migration-discard", WorkflowText::tr("Remove the previous copy"),
                         course.program("migrate.transfer", "discard"))
            .losses = {lossOfCopy(course)};
    addMigrationStep(plan, course.leader, "migration-copy", WorkflowText::tr("Copy the databases"),
                     course.program("migrate.transfer", "copy")
                         .detached(migrationUnit(course, "copy"))
                         .outlivingRun()
                         .within(longestMigrationJob));
}

void planMigrationCutover(const MigrationCourse &course, const MigrationStatus &migration, Plan &plan)
{
    Change &change = addMigrationStep(plan, course.leader, "migration-cutover",
                                      WorkflowText::tr("Lock the source, complete the copy, and compare"),
                                      course.program("migrate.cutover", "cutover")
                                          .detached(migrationUnit(course, "cutover"))
                                          .within(longestMigrationJob));
    if (migration.phase >= MigrationStatus::Phase::Done)
        return;
    change.losses = {{WorkflowText::tr("the applications' access to %1").arg(migration.source()), {}, false}};
    if (!migration.isOnline())
        change.losses.push_back(lossOfCopy(course));
}

void planMigrationAbort(const MigrationCourse &course, const MigrationStatus &migration, Plan &plan)
{
    const QString unit = QStringLiteral("howdah-%1.service");
    for (const QString &member : migration.members)
        addMigrationStep(
            plan, member, "migration-stop", WorkflowText::tr("Stop the copy or the cutover"),
            Command::script(hostScript("stop_migration_jobs.sh"),
                            {unit.arg(migrationUnit(course, "copy")), unit.arg(migrationUnit(course, "cutover"))}));
    Change &change = addMigrationStep(plan, course.leader, "migration-abort",
                                      WorkflowText::tr("Restore the source, and remove the copy"),
                                      course.program("migrate.transfer", "abort"));
    if (migration.hasCopy || migration.isRunning)
        change.losses = {lossOfCopy(course)};
}

} // namespace

MigrationCourse::MigrationCourse(const Snapshot &taken, const MigrationOrder &ordered,
                                 const MigrationInspection &inspected)
    : snapshot(taken),
      order(ordered),
      inspection(inspected),
      leader(clusterStatus(taken.project, taken.facts).leader),
      migration(migrationOf(taken.facts))
{}

QJsonObject MigrationCourse::request() const
{
    return inspection.request.isEmpty() && migration ? migration->request : inspection.request;
}

bool MigrationCourse::hasBegun() const
{
    return migration && migration->phase != MigrationStatus::Phase::Ended;
}

bool MigrationCourse::replacesPassword() const
{
    return order.source.isEmpty() && !order.password.isEmpty();
}

bool MigrationCourse::continuesCopy() const
{
    if (!migration || !hasBegun())
        return false;
    const bool isUsable = migration->isSubscribed || migration->phase == MigrationStatus::Phase::Ready;
    return migration->isRunning || (isUsable && !order.replaces);
}

std::optional<Error> MigrationCourse::refused() const
{
    using enum MigrationOrder::Action;
    const bool prepares = order.action == Trial || order.action == Start;
    if (!snapshot.facts.contains(leader) || (migration && migration->phase == MigrationStatus::Phase::Unknown))
        return refusal("no-leader",
                       WorkflowText::tr("cluster %1 has no leader that answers").arg(snapshot.project.cluster),
                       advise(WorkflowText::tr("find the cause with %1"), {taskCommand(TaskId::Status)}));
    if (prepares && !order.source.isEmpty() && !hasBegun())
        return std::nullopt;
    if (!migration || (prepares && !hasBegun()))
        return refusal("nothing-to-do", WorkflowText::tr("no migration has begun"),
                       WorkflowText::tr("Specify the source, and start one."));
    if (prepares && (migration->phase > MigrationStatus::Phase::Ready || migration->locksSource))
        return refusalDuringMigration(snapshot.facts);
    if (hasBegun() && !migration->members.contains(leader) && order.source.isEmpty())
        return refusal("migration-blocked",
                       WorkflowText::tr("the leader %1 was added after the migration began").arg(leader),
                       WorkflowText::tr("Switch over to %1.").arg(migration->members.first()));
    return std::nullopt;
}

Command MigrationCourse::program(const char *module, const char *mode) const
{
    const Project &project = snapshot.project;
    const Command command =
        hostProgram(module, {{QStringLiteral("mode"), QLatin1String(mode)},
                             {QStringLiteral("directory"), migrationDirectory(project.cluster)},
                             {QStringLiteral("compare_rows"), order.comparesRows},
                             {QStringLiteral("writers_stopped"), order.writersStopped},
                             {QStringLiteral("without_source"), order.withoutSource},
                             {QStringLiteral("accepted"), QJsonArray::fromStringList(order.accepted)},
                             {QStringLiteral("private"), project.postgres.privateDatabases},
                             {QStringLiteral("access_file"), accessStateFile(project.cluster)},
                             {QStringLiteral("port"), project.postgres.port},
                             {QStringLiteral("copy"), QString()},
                             {QStringLiteral("bin"), project.packages.repository.binDir},
                             {QStringLiteral("live_socket"), QStringLiteral("/var/run/postgresql")},
                             {QStringLiteral("patroni_config"), ClusterPaths(project.cluster).patroniConfig()}})
            .within(std::chrono::hours(1));
    if ((inspection.request.isEmpty() && QLatin1String(mode) != u"install")
        || QLatin1String(module) != u"migrate.prepare")
        return command;
    return command.withInput(QJsonDocument(inspection.request).toJson(QJsonDocument::Compact) + '\n')
        .withSecretInput(order.password);
}

Plan planMigration(const MigrationCourse &course)
{
    using enum MigrationOrder::Action;
    Plan plan;
    if (const std::optional<Error> refused = course.refused())
        return {{}, {*refused}};
    for (const MigrationFinding &finding : course.inspection.findings) {
        if (finding.blocks)
            plan.blocked.push_back(finding.error);
    }
    for (const Difference &difference : differencesIn(course.inspection.report.value(u"differences"))) {
        if (difference.blocks())
            plan.blocked.push_back(refusal("migration-unaccepted", differenceText(difference).chopped(1),
                                           differenceHint(difference) + u' ' + acceptanceHint(difference)));
    }
    planMigrationRequest(course, plan);
    const MigrationOrder::Action action = course.order.action;
    if (action == Trial)
        addMigrationStep(plan, course.leader, "migration-trial",
                         WorkflowText::tr("Try the schema in a temporary database"),
                         course.program("migrate.prepare", "trial"));
    else if (action == Start)
        planMigrationStart(course, plan);
    if (action == Trial || action == Start || !course.migration)
        return plan;
    if (course.hasBegun())
        (action == Cutover ? planMigrationCutover : planMigrationAbort)(course, *course.migration, plan);
    QStringList members = course.migration->members;
    if (members.removeOne(course.leader))
        members << course.leader;
    for (const QString &member : std::as_const(members))
        addMigrationStep(plan, member, "migration-files", WorkflowText::tr("Remove the source's password"),
                         course.program("migrate.prepare", "uninstall"));
    return plan;
}

} // namespace howdah
