#include "core/recovery/restore_commands.h"

#include "core/plan/context.h"
#include "core/plan/verified_restore.h"
#include "core/recovery/recovery_text.h"
#include "core/run/engine/detached_script.h"
#include "core/tools/host_script.h"
#include "core/tools/tool_calls.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr auto endName = "restore-end";

} // namespace

QString restoredCopy(const QString &data, const RestoreOrder &order)
{
    return QStringLiteral("%1.restored-%2%3")
        .arg(data, (order.temporary ? QStringLiteral("temporary-") : QString()) + fileNamePart(order.target),
             order.timeline > 0 ? QStringLiteral("-on-%1").arg(order.timeline) : QString());
}

QString dataBeforeRestore(const QString &data, const QString &stamp)
{
    return QStringLiteral("%1.before-restore-%2").arg(data, stamp);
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
    return restoreAndVerify(project, {.directory = copy,
                                      .binDir = project.packages.repository.binDir,
                                      .target = order.target,
                                      .timeline = order.timeline > 0 ? order.timeline : order.leaderTimeline,
                                      .onlyCopy = order.onlyCopy,
                                      .repository = order.repository})
        .detached(QStringLiteral("restore-copy"))
        .shownAs(RecoveryText::tr("pgbackrest --pg1-path=%1 restore, then replay WAL to %2")
                     .arg(copy, describe(order.target)));
}

Command putDataAside(const Project &project, const QString &data, const QString &stamp)
{
    const QString kept = dataBeforeRestore(data, stamp);
    return Command::script(hostScript("rename_data.sh"), {data, kept, ClusterPaths(project.cluster).patroniUnit()})
        .within(720s)
        .shownAs(QStringLiteral("mv %1 %2").arg(data, kept));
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
        .shownAs(QStringLiteral("mv %1 %2 && mv %3 %1").arg(data, kept, copy));
}

Command endRecovery(const Project &project, const QString &data)
{
    return publishTimeline(project, data, project.packages.repository.binDir)
        .detached(QLatin1String(endName))
        .shownAs(RecoveryText::tr("start PostgreSQL once on %1 to archive the new timeline").arg(data));
}

QString endRecoveryUnit()
{
    DetachedUnit unit;
    unit.name = QLatin1String(endName);
    return unit.service();
}

Command fullBackup(const Project &project)
{
    return pgbackrestCall(project.cluster,
                          {QStringLiteral("--type=full"), QStringLiteral("--no-expire-auto"), QStringLiteral("backup")})
        .detached(QStringLiteral("restore-backup"))
        .within(48h);
}

} // namespace howdah
