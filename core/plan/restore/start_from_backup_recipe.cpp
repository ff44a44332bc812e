#include "core/plan/restore/start_from_backup.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/patroni/slot_commands.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/restore/verified_restore.h"
#include "core/project/availability/withheld_slots.h"
#include "core/project/repositories.h"
#include "core/project/target/earlier_repository.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// An earlier attempt that could not replay the whole archive makes the next one a loss, which requires the typed cluster name.
struct RestoreFromBackup {
    const Project *project;
    QString data;
    QString binDir;

    [[nodiscard]] Check check(const HostFacts &facts) const
    {
        const FileFact &file = facts.file(incompleteRestoreFile(*project));
        const QString incomplete = file.content ? QString::fromUtf8(file.content->reveal()) : QString();
        const QString copy = data + QStringLiteral(".from-backup");
        Change change;
        change.summary =
            PlanText::tr("Restore the latest backup of %1 and replay the archived WAL").arg(project->cluster);
        change.commands = {
            restoreAndVerify(*project, {.directory = copy,
                                        .binDir = binDir,
                                        .accepted = incomplete,
                                        .repository = project->backup.startFromRepository,
                                        .earlier = project->backup.startFrom})
                .detached(QStringLiteral("restore"))
                .shownAs(PlanText::tr("pgbackrest --pg1-path=%1 restore, replay all WAL, verify the result, and set "
                                      "the passwords of Patroni's roles")
                             .arg(copy)),
            Command::script(hostScript("install_restored_data.sh"), {copy, data})
                .within(600s)
                .shownAs(QStringLiteral("mv %1 %2").arg(copy, data)),
            publishTimeline(*project, data, binDir)
                .detached(QStringLiteral("restore-end"))
                .shownAs(PlanText::tr("start PostgreSQL once on %1 to archive the new timeline").arg(data))};
        if (project->backup.startFrom.isSet()) // the new timeline is archived to the new path
            change.commands.insert(change.commands.end() - 1, createStanza(*project, {QStringLiteral("--no-online")}));
        if (!incomplete.isEmpty())
            change.losses = {
                lossOfRestore(project->cluster, incomplete,
                              PlanText::tr("all changes to %1 that the restore cannot recover (recovery ends at %2)"))};
        return change;
    }
};

/// `options`: of refuse_old_backups.sh.
Command requireNoBackups(const Project &project, int repository, const QStringList &options = {})
{
    const QString option = repository == 1 ? QString() : QStringLiteral(" --repo=2");
    return Command::script(hostScript("refuse_old_backups.sh"),
                           QStringList{project.cluster, QString::number(repository)} + options)
        .as(QStringLiteral("postgres"))
        .within(120s)
        .shownAs(PlanText::tr("pgbackrest repo-ls backup/%1 (must be empty)").arg(project.cluster + option));
}

} // namespace

void refuseRunningPatroni(const PlanContext &context, StepBuilder &step)
{
    const QString unit = context.paths.patroniUnit();
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const UnitFact found = context.factsOf(*member).unit(unit);
        if (found.active == QLatin1String("active") || found.enabled == QLatin1String("enabled"))
            step.refuse(
                refusal("data-in-use",
                        PlanText::tr("Patroni is running or enabled on %1, and would initialize an empty cluster "
                                     "before the backup is restored")
                            .arg(member->name),
                        PlanText::tr("on %1, run: systemctl disable --now %2").arg(member->name, unit)));
    }
}

bool hasNoData(const PlanContext &context)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return std::all_of(members.begin(), members.end(), [&](const Host *member) {
        const FileFact &data = context.factsOf(*member).file(context.dataDirectory(*member));
        return oldDataOf(context, *member) == nullptr
               && (data.kind == FileKind::Absent || (data.kind == FileKind::Directory && data.empty));
    });
}

bool startsFromBackup(const PlanContext &context)
{
    const BackupSettings &backup = context.project.backup;
    return backup.startFromBackup && backup.type != RepositoryType::None && !context.initialized && hasNoData(context);
}

void refuseOldBackups(const PlanContext &context, StepBuilder &step)
{
    if (context.project.backup.type == RepositoryType::None || context.initialized || !hasNoData(context)
        || startsFromBackup(context))
        return;
    std::vector<Command> listings;
    for (const Repository &repository : repositoriesOf(context.project))
        listings.push_back(requireNoBackups(context.project, repository.number));
    step.add(Act::always(PlanText::tr("Verify that the repository has no backups of an earlier cluster named %1")
                             .arg(context.project.cluster),
                         listings));
}

// A new cluster must not take over another cluster's backups, so the repository is checked before initdb. With start_from_backup the cluster is
// restored from them instead. An incomplete restore leaves a file on the host, which the next plan turns into a loss that requires consent.
void planStartFromBackup(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || !startsFromBackup(context))
        return;
    const Host &leader = *context.leader;
    const QString data = context.dataDirectory(leader);
    StepBuilder step(stepId(leader, "restore"), context.factsOf(leader), PlanText::tr("Restore the latest backup"));
    step.needs({stepId(leader, "packages"), stepId(leader, "disks"), stepId(leader, "patroni-files")});
    refuseRunningPatroni(context, step);
    // With a new etcd, the bootstrap section of Patroni's file withholds them.
    const std::vector<LogicalSlot> &declared = context.project.postgres.logicalSlots;
    if (!declared.empty() && std::ranges::any_of(context.facts, [](const HostFacts &host) {
            return host.patroniKeys && host.patroniKeys->configured;
        }))
        step.add(Act::always(PlanText::tr("Withhold the logical replication slots"), {withholdSlots(context.project)}));
    const BackupSettings &backup = context.project.backup;
    const Repository repository = repositoryOf(context.project, backup.startFromRepository);
    if (backup.startFrom.isSet())
        step.add(Act::always(PlanText::tr("Verify that %1 has no backups").arg(repository.path),
                             {requireNoBackups(context.project, repository.number, {QStringLiteral("new-path")})}));
    step.add(RestoreFromBackup{&context.project, data, context.platformOf(leader).binDir});
    if (backup.startFrom.isSet())
        step.note({{PlanText::tr("restores from an earlier state of the repository; new backups go to %1")
                        .arg(repository.path),
                    describe(repository, backup.startFrom)}});
    if (!declared.empty())
        step.note(
            {{PlanText::tr("withholds these logical replication slots: %1")
                  .arg(slotNames(declared).join(QStringLiteral(", "))),
              advise(PlanText::tr("reset their consumers, and then run %1"), {taskCommand(TaskId::ReleaseSlots)})}});
    step.diagnoseWith(
        Command::script(QStringLiteral("tail -n 40 -- \"$1\"/*.log 2>/dev/null"), {context.backupLogDirectory(leader)})
            .as(QStringLiteral("postgres")));
    plan.add(std::move(step));
}

} // namespace howdah
