#include "core/recovery/restore_commands.h"

#include "core/plan/context.h"
#include "core/plan/verified_restore.h"
#include "core/recovery/recovery_text.h"
#include "core/run/engine/detached_script.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr auto endName = "restore-end";

constexpr auto archiveScript =
    R"sh(ask() { PGOPTIONS='-c search_path=pg_catalog' psql -XAtq -h /var/run/postgresql -p "$port" -d postgres -c "$1"; }
port=$1 PATH=${2:+$2:}$PATH
ask 'SELECT txid_current()' >/dev/null
file=$(ask 'SELECT pg_walfile_name(pg_switch_wal())')
# A server that cannot be asked has not said that it is through.
waits() {
    left=$(ask "SELECT name FROM pg_ls_archive_statusdir() WHERE name = '$file.ready'") || return 0
    [ -n "$left" ]
}
tries=0
while waits; do
    tries=$((tries + 1))
    if [ "$tries" -gt 240 ]; then
        echo "the repository has not taken WAL file $file within 2 minutes" >&2
        exit 1
    fi
    sleep 0.5
done
)sh";

constexpr auto tablespaceScript = R"sh(if [ -n "$(ls -A "$1/pg_tblspc")" ]; then
    echo "the cluster has tablespaces, whose copy would lie where they are" >&2
    exit 1
fi
)sh";

/// A server that is stopped archives what it has written first, and may outlive its Patroni with that. This may outlive its Howdah, and somebody
/// may have brought the cluster back meanwhile.
constexpr auto awaitEndScript = R"sh(data=$1 kept=$2
tries=0
while [ -e "$data/postmaster.pid" ] && kill -0 "$(head -n 1 "$data/postmaster.pid")" 2>/dev/null && [ "$tries" -lt 1200 ]; do
    tries=$((tries + 1))
    sleep 0.5
done
if [ -e "$data/postmaster.pid" ]; then
    echo "$data/postmaster.pid is there: a server runs on these data, or did not end in order" >&2
    exit 1
fi
if systemctl -q is-active "$3"; then
    echo "$3 was started again" >&2
    exit 1
fi
)sh";

constexpr auto asideScript = R"sh(systemctl -q disable "$3"
sync -f /etc/systemd/system # on another filesystem than the data: a power cut must not keep only the rename
if [ -d "$data" ] && [ ! -e "$kept" ]; then mv "$data" "$kept"; fi
sync -f "${data%/*}"
)sh";

constexpr auto backScript = R"sh(if [ -d "$2" ] && [ ! -e "$1" ]; then mv "$2" "$1"; fi
sync -f "${1%/*}"
)sh";

constexpr auto takeScript = R"sh(copy=$4
if [ ! -d "$copy" ] && [ ! -d "$kept" ]; then
    echo "$copy is not there any more" >&2
    exit 1
fi
systemctl -q disable "$3"
sync -f /etc/systemd/system
if [ -d "$copy" ]; then
    if [ -d "$data" ]; then mv "$data" "$kept"; fi
    mv "$copy" "$data"
fi
sync -f "$data"
)sh";

} // namespace

QString restoredCopy(const QString &data, const RestoreOrder &order)
{
    const QString moment = order.to.toUTC().toString(QStringLiteral("yyyyMMddTHHmmss.zzz"));
    return QStringLiteral("%1.restored-%2%3")
        .arg(data, moment, order.timeline > 0 ? QStringLiteral("-on-%1").arg(order.timeline) : QString());
}

QString dataBeforeRestore(const QString &data, const QString &stamp)
{
    return QStringLiteral("%1.before-restore-%2").arg(data, stamp);
}

Command archiveWal(const Project &project)
{
    return Command::script(QString::fromLatin1(archiveScript),
                           {QString::number(project.postgres.port), project.packages.repository.binDir})
        .as(QStringLiteral("postgres"))
        .within(180s)
        .shownAs(RecoveryText::tr("SELECT pg_switch_wal(), and wait until the repository has it"));
}

Command refuseTablespaces(const QString &data)
{
    return Command::script(QString::fromLatin1(tablespaceScript), {data})
        .shownAs(QStringLiteral("ls %1/pg_tblspc").arg(data));
}

Command restoreCopy(const Project &project, const RestoreOrder &order, const QString &data)
{
    const QString copy = restoredCopy(data, order);
    const QString moment = order.to.toUTC().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz")) + QStringLiteral("+00");
    return restoreAndVerify(project, {.directory = copy,
                                      .binDir = project.packages.repository.binDir,
                                      .target = order.to.toMSecsSinceEpoch(),
                                      .timeline = order.timeline > 0 ? order.timeline : order.leaderTimeline,
                                      .onlyCopy = order.onlyCopy})
        .detached(QStringLiteral("restore-copy"))
        .shownAs(RecoveryText::tr("pgbackrest --pg1-path=%1 --type=time --target='%2' restore, and replay the log")
                     .arg(copy, moment));
}

Command putDataAside(const Project &project, const QString &data, const QString &stamp)
{
    const QString kept = dataBeforeRestore(data, stamp);
    return Command::script(QString::fromLatin1(awaitEndScript) + QString::fromLatin1(asideScript),
                           {data, kept, ClusterPaths(project.cluster).patroniUnit()})
        .within(720s)
        .shownAs(QStringLiteral("mv %1 %2").arg(data, kept));
}

Command putDataBack(const QString &data, const QString &renamedTo)
{
    return Command::script(QString::fromLatin1(backScript), {data, renamedTo})
        .shownAs(QStringLiteral("mv %1 %2").arg(renamedTo, data));
}

Command takeCopy(const Project &project, const RestoreOrder &order, const QString &data, const QString &stamp)
{
    const QString kept = dataBeforeRestore(data, stamp);
    const QString copy = restoredCopy(data, order);
    return Command::script(QString::fromLatin1(awaitEndScript) + QString::fromLatin1(takeScript),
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
    return Command::program({QStringLiteral("pgbackrest"), QStringLiteral("--stanza=") + project.cluster,
                             QStringLiteral("--type=full"), QStringLiteral("--no-expire-auto"),
                             QStringLiteral("backup")})
        .as(QStringLiteral("postgres"))
        .detached(QStringLiteral("restore-backup"))
        .within(48h);
}

} // namespace howdah
