#include "core/workflow/restore/point_in_time/restore_commands.h"

#include "core/plan/context.h"
#include "core/plan/restore/verified_restore.h"
#include "core/run/engine/detached_script.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"
#include "core/tools/tool_calls.h"
#include "core/workflow/restore/recovery_text.h"

#include <QJsonObject>

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr auto endName = "restore-end";
constexpr auto restoreCopyName = "restore-copy";
constexpr auto rewindName = "restore-rewind";

QString serviceOf(const char *name)
{
    DetachedUnit unit;
    unit.name = QLatin1String(name);
    return unit.service();
}

Command renameData(const Project &project, const QString &data, const QString &to)
{
    return Command::script(hostScript("rename_data.sh"), {data, to, ClusterPaths(project.cluster).patroniUnit()})
        .within(720s)
        .shownAs(QStringLiteral("mv %1 %2").arg(data, to));
}

VerifiedRestore verifiedRestoreOf(const Project &project, const RestoreOrder &order, const QString &directory)
{
    return {.directory = directory,
            .binDir = project.packages.repository.binDir,
            .target = order.target,
            .timeline = order.timeline > 0 ? order.timeline : order.leaderTimeline,
            .onlyCopy = order.onlyCopy,
            .repository = order.repository,
            .seed = true,
            .earlier = order.earlier,
            .usedTimeline = order.leaderTimeline,
            .allowBadPages = order.allowBadPages};
}

} // namespace

QString restoredCopy(const QString &data, const RestoreOrder &order)
{
    if (order.inPlace)
        return workingCopy(data);
    return QStringLiteral("%1.restored-%2%3")
        .arg(data, (order.temporary ? QStringLiteral("temporary-") : QString()) + fileNamePart(order.target),
             order.timeline > 0 ? QStringLiteral("-on-%1").arg(order.timeline) : QString());
}

QString dataBeforeRestore(const QString &data, const QString &stamp)
{
    return QStringLiteral("%1.before-restore-%2").arg(data, stamp);
}

QString workingCopy(const QString &data)
{
    return data + QStringLiteral(".restoring");
}

std::vector<Command> withRepositoryBypass(const Project &project, const Command &command)
{
    if (project.backup.second.type == RepositoryType::None)
        return {command};
    return {Command::script(hostScript("bypass_repository.sh"), {project.cluster})
                .within(120s)
                .shownAs(RecoveryText::tr("if one repository is down, bypass it in pgbackrest.conf until it responds")),
            command};
}

Command archiveWal(const Project &project)
{
    return Command::script(hostScript("archive_wal.sh"), {QString::number(project.postgres.port),
                                                          project.packages.repository.binDir, project.cluster})
        .as(QStringLiteral("postgres"))
        .within(project.backup.second.type == RepositoryType::None ? 180s : 3600s)
        .shownAs(RecoveryText::tr("SELECT pg_switch_wal(), then wait until the WAL file is archived"));
}

Command restoreCopy(const Project &project, const RestoreOrder &order, const QString &data)
{
    const QString copy = restoredCopy(data, order);
    return restoreAndVerify(project, verifiedRestoreOf(project, order, copy))
        .detached(QLatin1String(restoreCopyName))
        .shownAs(RecoveryText::tr("pgbackrest --pg1-path=%1 restore, then replay WAL to %2")
                     .arg(copy, describe(order.target)));
}

Command putDataAside(const Project &project, const QString &data, const QString &stamp)
{
    return renameData(project, data, dataBeforeRestore(data, stamp));
}

Command prepareRelease(const Project &project, const RestoreOrder &order, const QString &data)
{
    return prepareInPlace(project, verifiedRestoreOf(project, order, data))
        .detached(QStringLiteral("restore-prepare"))
        .shownAs(RecoveryText::tr("find the recovery target in the archive, and save the current role passwords"));
}

Command releaseData(const Project &project, const QString &data)
{
    return renameData(project, data, workingCopy(data));
}

Command putDataBack(const QString &data, const QString &renamedTo)
{
    return Command::script(hostScript("rename_data_back.sh"), {data, renamedTo})
        .shownAs(QStringLiteral("mv %1 %2").arg(renamedTo, data));
}

Command takeCopy(const Project &project, const RestoreOrder &order, const QString &data, const QString &stamp)
{
    const QString kept = dataBeforeRestore(data, stamp);
    const QString copy = restoredCopy(data, order);
    return Command::script(hostScript("swap_in_restored_data.sh"),
                           {data, kept, ClusterPaths(project.cluster).patroniUnit(), copy})
        .within(720s)
        .shownAs(order.inPlace ? QStringLiteral("mv %1 %2").arg(copy, data)
                               : QStringLiteral("mv %1 %2 && mv %3 %1").arg(data, kept, copy));
}

Command endRecovery(const Project &project, const QString &data)
{
    return publishTimeline(project, data, project.packages.repository.binDir)
        .detached(QLatin1String(endName))
        .shownAs(RecoveryText::tr("start PostgreSQL once on %1 to archive the new timeline").arg(data));
}

QString endRecoveryUnit()
{
    return serviceOf(endName);
}

Command fullBackup(const Project &project)
{
    return Command::script(hostScript("back_up_new_timeline.sh"),
                           {project.cluster, QString::number(project.postgres.port), damagedBackupFile(project),
                            QStringLiteral("full")})
        .as(QStringLiteral("postgres"))
        .detached(QStringLiteral("restore-backup"))
        .whileAdvancing()
        .shownAs(QStringLiteral("pgbackrest --stanza=%1 %2--type=full --no-expire-auto backup")
                     .arg(project.cluster,
                          QLatin1String(project.backup.second.type == RepositoryType::None ? "" : "--repo={1,2} ")));
}

Command backUpNewTimeline(const Project &project)
{
    return Command::script(hostScript("back_up_new_timeline.sh"),
                           {project.cluster, QString::number(project.postgres.port), damagedBackupFile(project)})
        .as(QStringLiteral("postgres"))
        .detached(QStringLiteral("restore-backup"))
        .whileAdvancing()
        .shownAs(
            QStringLiteral("pgbackrest --stanza=%1 --type=diff --delta --no-expire-auto backup").arg(project.cluster));
}

Command checkpoint(const Project &project)
{
    return Command::script(hostScript("checkpoint.sh"),
                           {QString::number(project.postgres.port), project.packages.repository.binDir})
        .as(QStringLiteral("postgres"))
        .whileAdvancing()
        .shownAs(QStringLiteral("CHECKPOINT"));
}

Command rewindMember(const Project &project, const QString &data, const QString &kept, const QString &source,
                     int repository)
{
    const bool inPlace = kept.endsWith(inPlaceMark);
    const QString copy = inPlace ? workingCopy(data) : data + QStringLiteral(".rewinding");
    const Host *leader = project.findHost(source);
    QJsonObject order = restoreProgramOrder(
        project, "rewind", {.directory = copy, .binDir = project.packages.repository.binDir, .repository = repository});
    order.insert(QStringLiteral("original"), inPlace ? QString() : kept);
    order.insert(QStringLiteral("source"), leader == nullptr ? QString() : leader->memberAddress());
    return Command::script(hostScript("rewind_member.sh"),
                           QStringList{data, kept, copy} + hostProgramArguments("restore.rewind", order))
        .detached(QLatin1String(rewindName))
        .whileAdvancing()
        .shownAs(QStringLiteral("%1 %2 %3 && pg_rewind --target-pgdata=%3 --restore-target-wal && mv %3 %4")
                     .arg(inPlace ? QStringLiteral("mv") : QStringLiteral("cp -a --reflink=auto"), kept, copy, data));
}

Command discardWorkingCopy(const QString &data)
{
    return Command::script(hostScript("discard_working_copy.sh"),
                           {data, serviceOf(restoreCopyName), serviceOf(rewindName)})
        .whileAdvancing()
        .shownAs(RecoveryText::tr("remove %1 with its tablespaces and WAL").arg(workingCopy(data)));
}

} // namespace howdah
