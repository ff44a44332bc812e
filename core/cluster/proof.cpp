#include "core/cluster/proof.h"

#include "core/cluster/cluster_text.h"
#include "core/facts/postgres/find_psql.h"
#include "core/project/tls_names.h"

#include <QStringList>

namespace howdah {

namespace {

using namespace std::chrono_literals;

// The role exists for this one proof, has no rights, and nobody but this script ever knows its password: it is worth nothing to whoever answers
// in place of the balancer. With TLS only a server of this cluster's CA is told it. Where the script is killed, it ends by itself.
//
// psql takes passwords from a file only, so one is made in a directory that only postgres can enter, and removed whatever happens: it lies in
// memory, which a power cut empties.
// A balancer marks its servers up one check after they are ready: both ports are tried again until they serve, or time is up.
constexpr auto proofScript = R"sh(host=$1 write_port=$2 read_port=$3 own_port=$4 authority=$5
directory=$(mktemp -d -p /dev/shm) || exit
umask 077
export PGPASSFILE="$directory/pgpass" PGCONNECT_TIMEOUT=3 PGOPTIONS='-c search_path=pg_catalog' LC_ALL=C.UTF-8
[ -z "$authority" ] || export PGSSLMODE=verify-ca PGSSLROOTCERT="$authority"
# What comes by stdin is run by the leader itself: in no log, and without waiting for a replica.
here() {
    { echo "SET log_statement = 'none'; SET log_min_duration_statement = -1; SET log_min_error_statement = 'panic';
        SET pg_stat_statements.track_utility = off; SET synchronous_commit = local; SET client_min_messages = warning;"; cat; } |
        "$psql" -XAtqw -h /var/run/postgresql -p "$own_port" -U postgres -d postgres -v ON_ERROR_STOP=1
}
trap 'echo "DROP ROLE IF EXISTS howdah_proof" | here; rm -rf "$directory"' EXIT
trap 'exit 1' HUP INT TERM PIPE # which would end dash without the other
password=$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')
here <<SQL || exit
DROP ROLE IF EXISTS howdah_proof;
SELECT format('CREATE ROLE howdah_proof LOGIN PASSWORD %L VALID UNTIL %L', '$password', now() + interval '2 minutes') \gexec
-- A replica that has yet to replay the role would log a failed login. One that is far behind is not waited for.
\set ON_ERROR_STOP off
DO 'DECLARE made pg_lsn := pg_current_wal_lsn(); until timestamptz := clock_timestamp() + make_interval(secs => 5); BEGIN
    WHILE clock_timestamp() < until AND EXISTS (SELECT FROM pg_stat_replication WHERE replay_lsn < made) LOOP PERFORM pg_sleep(0.01); END LOOP;
END';
SQL
echo "*:*:*:howdah_proof:$password" >"$directory/pgpass"

ask() {
    "$psql" -XAtqw -h "$host" -p "$1" -U howdah_proof -d postgres -v ON_ERROR_STOP=1 -c "$2" 2>"$directory/error"
}
deadline=$(($(date +%s) + 40))
retry() {
    while ! ask "$@"; do
        if [ "$(date +%s)" -ge "$deadline" ]; then
            cat "$directory/error" >&2
            return 1
        fi
        sleep 0.2
    done
}
written=$(retry "$write_port" "SELECT 'leader=' || host(inet_server_addr()), 'recovery=' || pg_is_in_recovery(),
    'position=' || pg_logical_emit_message(true, 'howdah', 'proof')") || exit 1
echo "$written"
position=${written##*position=}
if [ "$read_port" != 0 ]; then
    while [ "$(date +%s)" -lt "$deadline" ]; do
        line=$(retry "$read_port" "SELECT pg_last_wal_replay_lsn() >= '$position'::pg_lsn, host(inet_server_addr())")
        case "$line" in
            t\|*) echo "replica=${line#t|}"; exit 0 ;;
        esac
        sleep 0.1
    done
    echo "no replica behind port $read_port had replayed $position in time" >&2
    exit 1
fi
)sh";

QString valueOf(const QByteArray &output, const char *key)
{
    const QByteArray mark = QByteArray(key) + '=';
    for (const QByteArray &line : output.split('\n')) {
        for (const QByteArray &field : line.split('|')) {
            if (field.startsWith(mark))
                return QString::fromUtf8(field.mid(mark.size()).trimmed());
        }
    }
    return {};
}

} // namespace

Result<Proof> proveService(const Project &project, const Host &balancer, Transport &leader, std::stop_token stop)
{
    const QString &address = balancer.memberAddress();
    const bool hasReplicas = project.withRole(Role::Postgres).size() > 1;
    const Command command =
        Command::script(findPsql(project.packages.repository.binDir) + QString::fromLatin1(proofScript),
                        {address, QString::number(project.haproxy.primaryPort),
                         hasReplicas ? QString::number(project.haproxy.replicaPort) : QStringLiteral("0"),
                         QString::number(project.postgres.port),
                         project.security.tls ? tlsAuthorityFile(project.cluster) : QString()})
            .as(QStringLiteral("postgres"))
            .within(60s)
            .shownAs(ClusterText::tr("write and read through %1").arg(address));
    Result<CommandOutput> output = leader.run(command, stop, {});
    if (!output)
        return fail(output.error());
    if (output->status != 0)
        return fail(
            ErrorKind::NotConverged,
            ClusterText::tr("the cluster does not serve through %1 (ports %2 and %3)")
                .arg(address)
                .arg(project.haproxy.primaryPort)
                .arg(project.haproxy.replicaPort),
            ClusterText::tr("look at HAProxy's statistics page and at `pc list %1` on a member").arg(project.cluster),
            QString::fromUtf8(output->err).trimmed());

    Proof proof;
    proof.writtenThrough = QStringLiteral("%1:%2").arg(address).arg(project.haproxy.primaryPort);
    proof.leaderAddress = valueOf(output->out, "leader");
    proof.position = valueOf(output->out, "position");
    if (hasReplicas) {
        proof.readThrough = QStringLiteral("%1:%2").arg(address).arg(project.haproxy.replicaPort);
        proof.replicaAddress = valueOf(output->out, "replica");
    }
    const bool isComplete = !proof.leaderAddress.isEmpty() && !proof.position.isEmpty()
                            && valueOf(output->out, "recovery") == QLatin1String("false")
                            && (!hasReplicas || !proof.replicaAddress.isEmpty());
    if (!isComplete)
        return fail(
            ErrorKind::NotConverged,
            ClusterText::tr("what answers through %1 is no leader with its replicas").arg(address),
            ClusterText::tr("look at HAProxy's statistics page and at `pc list %1` on a member").arg(project.cluster),
            QString::fromUtf8(output->out + output->err).trimmed());
    return proof;
}

} // namespace howdah
