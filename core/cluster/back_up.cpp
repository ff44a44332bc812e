#include "core/cluster/back_up.h"

#include "core/base/line_splitter.h"
#include "core/base/redacted.h"
#include "core/cluster/cluster_text.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr int leadsNoMore = 75;
constexpr int timedOut = 124; // what timeout(1) ends with
constexpr int killed = 137;   // the same, where SIGTERM was not enough
constexpr qsizetype longestLine = 1024;

// pgBackRest tries a silent bucket again and again, and has no time limit for a directory whose server is gone.
constexpr auto askScript =
    R"sh(exec timeout -k 1 30 pgbackrest --log-level-console=off --log-level-stderr=error --io-timeout=10 repo-ls "backup/$1" >/dev/null
)sh";

// systemd lets a start wait for a full backup that runs, or join one of its own type. It takes a unit whose condition did not hold for started.
constexpr auto startScript = R"sh(unit=$1
for other in "$unit" "${unit%@*}@full.service"; do
    [ "$(systemctl show -p ActiveState --value "$other")" != activating ] || { echo "runs already: $other" && break; }
done
journalctl -f -u "$unit" --since "@$(date +%s)" -o cat 2>/dev/null &
trap 'kill "$!" 2>/dev/null || true' EXIT
trap 'exit 1' HUP INT TERM PIPE # which would end dash without the other
systemctl start "$unit"
[ "$(systemctl show -p Result --value "$unit")" != exec-condition ] || exit "$2"
)sh";

// Of this run alone: an earlier one may have failed for another reason.
constexpr auto lastLinesScript = R"sh(run=$(systemctl show -p InvocationID --value "$1")
journalctl -n 20 --no-pager -o cat _SYSTEMD_INVOCATION_ID="$run" + INVOCATION_ID="$run"
)sh";

QString repositoryOf(const BackupSettings &backup)
{
    return backup.type == RepositoryType::S3
               ? ClusterText::tr("bucket %1 at %2:%3").arg(backup.s3.bucket, backup.s3.endpoint).arg(backup.s3.port)
               : backup.path;
}

/// What the backup waits for after this line of its output; "" = for the same as before.
QString awaitedAfter(const QString &line)
{
    const auto has = [&](const char *words) { return line.contains(QLatin1String(words)); };
    if (line.startsWith(QLatin1String("runs already: ")))
        return ClusterText::tr("waiting for a backup that runs already: %1").arg(line.section(QLatin1Char(' '), -1));
    if (has(" WARN: "))
        return QStringLiteral("pgBackRest: ") + line.section(QLatin1String(" WARN: "), 1);
    if (!has(" INFO: "))
        return {};
    if (has("backup begins after"))
        return ClusterText::tr("waiting for a checkpoint");
    if (has("backup start archive"))
        return ClusterText::tr("copying the data, as soon as the WAL before them is archived");
    if (has("backup stop and wait"))
        return ClusterText::tr("waiting until the backup's own WAL is archived");
    if (has("expire command begin"))
        return ClusterText::tr("removing what is older than the retention allows");
    return {};
}

Error failed(const Project &project, const QString &type, const QByteArray &evidence)
{
    return {
        ErrorKind::RemoteExit,
        ClusterText::tr("the %1 backup of %2 to %3 failed").arg(type, project.cluster, repositoryOf(project.backup)),
        {},
        QString::fromUtf8(evidence).trimmed()};
}

Result<> askRepository(const Project &project, const QString &type, Transport &leader, const std::stop_token &stop)
{
    const Result<CommandOutput> answer =
        leader.run(Command::script(QString::fromLatin1(askScript), {project.cluster})
                       .as(QStringLiteral("postgres"))
                       .shownAs(QStringLiteral("pgbackrest repo-ls backup/%1").arg(project.cluster)),
                   stop);
    if (!answer)
        return fail(answer.error());
    if (answer->status == timedOut || answer->status == killed)
        return fail(ErrorKind::RemoteExit,
                    ClusterText::tr("no backup was begun: %1 does not answer").arg(repositoryOf(project.backup)),
                    ClusterText::tr("look at its server, and at the network from the leader to it"));
    return answer->status == 0 ? Result<>() : fail(failed(project, type, answer->err));
}

} // namespace

Result<> backUp(const Project &project, const QString &type, Transport &leader, const Redactor &redactor,
                const BackupNote &note, std::stop_token stop)
{
    if (project.backup.type == RepositoryType::None)
        return fail(ErrorKind::Usage, ClusterText::tr("%1 has no backup repository").arg(project.cluster));
    note(ClusterText::tr("asking %1").arg(repositoryOf(project.backup)));
    if (const Result<> answers = askRepository(project, type, leader, stop); !answers)
        return fail(redacted(answers.error(), redactor));

    const QString unit = QStringLiteral("pgbackrest_%1@%2.service").arg(project.cluster, type); // the timers' own
    const Command start = Command::script(QString::fromLatin1(startScript), {unit, QString::number(leadsNoMore)})
                              .within(48h)
                              .shownAs(QStringLiteral("systemctl start %1").arg(unit));
    note(start.display());
    LineSplitter lines(longestLine);
    const auto heard = [&](const QString &line) {
        if (const QString awaited = awaitedAfter(line); !awaited.isEmpty())
            note(redactor.redact(awaited));
    };
    const Result<CommandOutput> done = leader.run(start, stop, [&](Stream stream, const QByteArray &chunk) {
        if (stream == Stream::Out)
            lines.feed(chunk, heard);
    });
    if (!done)
        return fail(done.error());
    if (done->status == 0)
        return {};
    if (done->status == leadsNoMore)
        return fail(
            ErrorKind::RemoteExit,
            ClusterText::tr("no backup was made: PostgreSQL on the host that was asked is no leader at the moment"),
            ClusterText::tr("see who leads, and try again"));
    const Result<CommandOutput> why = leader.run(Command::script(QString::fromLatin1(lastLinesScript), {unit}), stop);
    return fail(redacted(failed(project, type, why ? why->out : done->err), redactor));
}

} // namespace howdah
