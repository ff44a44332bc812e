#include "core/workflow/update/update_commands.h"

#include "core/plan/etcd_member_commands.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/unread_settings.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr auto memberPrelude = R"sh(psql=$1 port=$2 config=$3 cluster=$4 member=$5
shift 5
plain='-c search_path=pg_catalog -c default_transaction_read_only=off -c statement_timeout=0 -c lc_messages=C'
export PGHOST=/var/run/postgresql PGPORT=$port PGCONNECT_TIMEOUT=5 PGOPTIONS="$plain -c timescaledb.disable_load=on"
in_database() { PGDATABASE=$1 "$psql" -XAtqw -v ON_ERROR_STOP=1 -c "$2" </dev/null; }
leads() { [ "$(in_database postgres 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; }
now() { cut -d . -f 1 /proc/uptime; }
began=$(now) told=
# SECONDS WHY: a moment of rest in a wait that may last so long.
bear() {
    [ "$told" = "$2" ] || echo "waiting: $2"
    told=$2
    [ $(($(now) - began)) -lt "$1" ] || { echo "the update stops after $1 s: $2" >&2 && exit 1; }
    sleep 1
}
)sh";

// Patroni before 3.0.4 calls a replica that streams "running".
constexpr auto otherMembersScript = R"sh(while :; do
    list=$(timeout 30 patronictl -c "$config" list -f tsv "$cluster" | tr '\t' '|')
    away=
    for other; do
        printf '%s\n' "$list" | grep -F "|$other|" | grep -qE '\|(running|streaming)\|' || away="$away $other"
    done
    [ -n "$away" ] || exit 0
    bear 120 "the cluster cannot spare $member without$away"
done
)sh";

constexpr auto allVotersScript = R"sh(tries=0
until said=$(etcdctl endpoint health --cluster 2>&1); do
    tries=$((tries + 1))
    [ "$tries" -gt 1 ] || echo 'waiting: not every voter of etcd answers'
    [ "$tries" -lt 15 ] || { printf '%s\nthe update stops: not every voter of etcd answers\n' "$said" >&2 && exit 1; }
    sleep 2
done
)sh";

// One that is told to stay behind has done its part when it receives.
constexpr auto caughtUpScript = R"sh(until leads; do
    case $(in_database postgres "SELECT pg_wal_lsn_diff(latest_end_lsn, pg_last_wal_replay_lsn()) < 16 * 1024 * 1024
        OR current_setting('recovery_min_apply_delay') <> '0' FROM pg_stat_wal_receiver WHERE status = 'streaming'" 2>/dev/null) in
        t) exit 0 ;;
        f) bear 3000 "$member has not caught up with the leader" ;;
        *)
            # It is given time for as long as it gets on with WAL of the archive.
            at=$(in_database postgres 'SELECT pg_last_wal_replay_lsn()' 2>/dev/null) || at=${before:-}
            [ "$at" = "${before:-}" ] || began=$(now)
            before=$at
            bear 120 "$member does not stream from the leader" ;;
    esac
done
)sh";

constexpr auto startAnewScript = R"sh(if [ -e "$3" ] || ! systemctl -q is-active "$2"; then systemctl "$1" "$2"; fi
)sh";

// Asked without TimescaleDB's library, which may be gone, and each is updated by a session's first command, as that one wants it. What has no way to
// the new version, such as pg_repack, has to be dropped and made anew by whoever uses it. Behind a lock that is waited for, everybody else would wait.
constexpr auto extensionsScript = R"sh(leads || exit 0
export PGCLIENTENCODING=SQL_ASCII
databases=$(in_database postgres 'SELECT datname FROM pg_database WHERE datallowconn ORDER BY datname')
printf '%s\n' "$databases" | while IFS= read -r database; do
    extensions=$(in_database "$database" "SELECT EXISTS (SELECT FROM pg_extension_update_paths(name)
            WHERE source = installed_version AND target = default_version AND path IS NOT NULL), quote_ident(name), installed_version, default_version
        FROM pg_available_extensions WHERE installed_version <> default_version ORDER BY name <> 'timescaledb', name <> 'postgis', name") || exit
    printf '%s\n' "$extensions" | while IFS='|' read -r way extension from to; do
        case $way in
            t)
                echo "$database: $extension from $from to $to"
                said=$(PGOPTIONS="$plain -c lock_timeout=10s" in_database "$database" "ALTER EXTENSION $extension UPDATE" 2>&1) || {
                    echo "ERROR: could not update extension $extension in database $database:" \
                        "$(printf '%s\n' "$said" | sed -E '/^HINT:/d; s/^(ERROR|DETAIL): *//' | paste -sd ';')" >&2
                    exit 1
                }
                [ -z "$said" ] || printf '%s\n' "$said" ;;
            f) echo "$database: $extension stays at $from, as its package has no way from there to $to" ;;
        esac
    done || exit
done
)sh";

Command onMember(const PlanContext &context, const Host &host, const char *script, const QStringList &more = {})
{
    const QStringList known{context.platformOf(host).binDir + QStringLiteral("/psql"),
                            QString::number(context.project.postgres.port), context.paths.patroniConfig(),
                            context.project.cluster, host.name};
    return Command::script(QString::fromLatin1(memberPrelude) + QString::fromLatin1(script), known + more)
        .as(QStringLiteral("postgres"))
        .within(3600s);
}

} // namespace

Command awaitOtherMembers(const PlanContext &context, const Host &host)
{
    QStringList others;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        if (member != &host)
            others << member->name;
    }
    return onMember(context, host, otherMembersScript, others)
        .shownAs(PlanText::tr("patronictl list, until these run: %1").arg(others.join(QStringLiteral(", "))));
}

Command awaitAllVoters(const Project &project)
{
    return etcdScript(project, allVotersScript, {})
        .within(240s)
        .shownAs(PlanText::tr("etcdctl endpoint health --cluster, until all are"));
}

Command awaitCaughtUp(const PlanContext &context, const Host &host)
{
    return onMember(context, host, caughtUpScript)
        .shownAs(PlanText::tr("ask pg_stat_wal_receiver until it streams, less than 16 MiB behind"));
}

Command startAnew(const QString &verb, const QString &unit)
{
    return Command::script(QString::fromLatin1(startAnewScript),
                           {verb, unit, UnreadSettings::markOf(unit, UnreadSettings::Of::Program)})
        .within(300s)
        .shownAs(PlanText::tr("systemctl %1 %2, unless the host has booted since").arg(verb, unit));
}

Command updateExtensions(const PlanContext &context, const Host &host)
{
    return onMember(context, host, extensionsScript)
        .shownAs(PlanText::tr("where this member leads: ALTER EXTENSION … UPDATE, in every database"));
}

} // namespace howdah
