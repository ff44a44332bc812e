#include "core/workflow/backup/backup_commands.h"

#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

// pgBackRest retries a silent bucket again and again, and has no time limit for a directory whose server is gone.
constexpr auto listRepositoryScript = R"sh(status=0
timeout -k 1 30 pgbackrest --log-level-console=off --log-level-stderr=error --io-timeout=10 repo-ls "backup/$1" >/dev/null || status=$?
case $status in 124 | 137) echo 'howdah-error repository-silent' >&2 ;; esac
exit "$status"
)sh";

// systemd lets a start wait for a running full backup, or join one of its own type. It reports success for a unit whose condition failed.
constexpr auto startBackupScript = R"sh(unit=$1
for other in "$unit" "${unit%@*}@full.service"; do
    [ "$(systemctl show -p ActiveState --value "$other")" != activating ] || { echo "howdah-backup-runs $other" && break; }
done
journalctl -f -u "$unit" --since "@$(date +%s)" -o cat 2>/dev/null &
trap 'kill "$!" 2>/dev/null || true' EXIT
trap 'exit 1' HUP INT TERM PIPE # otherwise dash would skip the EXIT trap
systemctl start "$unit"
if [ "$(systemctl show -p Result --value "$unit")" = exec-condition ]; then
    echo 'howdah-error backup-not-leader' >&2
    exit 1
fi
)sh";

// Only this run: an earlier one may have failed for another reason.
constexpr auto backupLogScript = R"sh(run=$(systemctl show -p InvocationID --value "$1")
journalctl -n 20 --no-pager -o cat _SYSTEMD_INVOCATION_ID="$run" + INVOCATION_ID="$run"
)sh";

QString backupUnit(const Project &project, const QString &type)
{
    return QStringLiteral("pgbackrest_%1@%2.service").arg(project.cluster, type);
}

} // namespace

Command listRepository(const Project &project)
{
    return Command::script(QLatin1String(listRepositoryScript), {project.cluster})
        .as(QStringLiteral("postgres"))
        .shownAs(QStringLiteral("pgbackrest repo-ls backup/%1").arg(project.cluster));
}

Command startBackup(const Project &project, const QString &type)
{
    return Command::script(QLatin1String(startBackupScript), {backupUnit(project, type)})
        .within(std::chrono::hours(48))
        .shownAs(QStringLiteral("systemctl start %1").arg(backupUnit(project, type)));
}

Command backupLog(const Project &project, const QString &type)
{
    return Command::script(QLatin1String(backupLogScript), {backupUnit(project, type)})
        .shownAs(QStringLiteral("journalctl -n 20 -u %1").arg(backupUnit(project, type)));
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
