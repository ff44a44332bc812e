#include "core/workflow/backup/backup_commands.h"

#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

QString backupUnit(const Project &project, const QString &type, int repository)
{
    return repositoryOf(project, repository).service(project.cluster, type);
}

} // namespace

Command listRepository(const Project &project, int repository)
{
    return Command::script(hostScript("list_repository.sh"), {project.cluster, QString::number(repository)})
        .as(QStringLiteral("postgres"))
        .shownAs(QStringLiteral("pgbackrest --repo=%1 repo-ls backup/%2").arg(repository).arg(project.cluster));
}

Command startBackup(const Project &project, const QString &type, int repository)
{
    return Command::script(hostScript("start_backup.sh"), {backupUnit(project, type, repository)})
        .within(noTimeLimit)
        .shownAs(QStringLiteral("systemctl start %1").arg(backupUnit(project, type, repository)));
}

Command backupLog(const Project &project, const QString &type, int repository)
{
    return Command::script(hostScript("backup_log.sh"), {backupUnit(project, type, repository)})
        .shownAs(QStringLiteral("journalctl -n 20 -u %1").arg(backupUnit(project, type, repository)));
}

QString backupProgress(const QString &line)
{
    const auto has = [&](const char *words) { return line.contains(QLatin1String(words)); };
    if (line.startsWith(QLatin1String("howdah-backup-runs ")))
        return WorkflowText::tr("waiting for a backup that is already running: %1")
            .arg(line.section(QLatin1Char(' '), -1));
    if (has(" WARN: "))
        return QStringLiteral("pgBackRest: ") + line.section(QLatin1String(" WARN: "), 1);
    if (!has(" INFO: "))
        return {};
    if (has("backup begins after"))
        return WorkflowText::tr("waiting for a checkpoint");
    if (has("backup start archive"))
        return WorkflowText::tr("copying the data files, once the preceding WAL is archived");
    if (has("backup stop and wait"))
        return WorkflowText::tr("waiting until the backup's own WAL is archived");
    if (has("expire command begin"))
        return WorkflowText::tr("expiring old backups");
    return {};
}

} // namespace howdah
