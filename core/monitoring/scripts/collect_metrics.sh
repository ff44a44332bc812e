# shellcheck shell=sh
# DIRECTORY CLUSTER PORT BIN-DIRECTORY MEMBERS TEST-STATE LOCATION-1 LOCATION-2 CERTIFICATES POOLERS VIRTUAL-IP KEEPALIVED-UNIT fast|slow:
# writes one file for each part to node_exporter's textfile DIRECTORY. A setting is empty if the host does not have that service or repository.
# MEMBERS are separated by commas, CERTIFICATES and POOLERS (PORT:SOCKET-DIRECTORY) by spaces.
#
# Root reads the restore test's records and owns DIRECTORY. psql and pgBackRest run as postgres through setpriv, which, unlike runuser and
# sudo, opens no PAM session and logs nothing. DIRECTORY is in /run and is the only place that is written, so a full disk does no harm.
. core/tools/scripts/psql_read_only.sh
. core/tools/scripts/find_psql.sh
. core/tools/scripts/pgbackrest.sh
. core/tools/scripts/patroni_python.sh
. core/tools/scripts/pooler_figures.sh
. core/facts/live/subscriptions.sh
directory=$1 cluster=$2 port=$3 bin_directory=$4 members=$5 test_state=$6 location1=$7 location2=$8 certificates=$9
poolers=${10} virtual_ip=${11} keepalived=${12} speed=${13-}
as_postgres='setpriv --reuid=postgres --regid=postgres --init-groups'

# Each row of "fact" is a metric, its label's name and value, and its value. to_jsonb() reads columns that older versions lack.
facts_sql="
WITH server AS (SELECT pg_is_in_recovery() AS standby,
    CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END AS lsn),
member AS (SELECT name, count(r.pid) > 0 AS streams, max(greatest(lsn - replay_lsn, 0)) AS lag
    FROM server CROSS JOIN unnest(string_to_array(:'members', ',')) AS name
    LEFT JOIN pg_stat_replication r ON application_name = name AND state = 'streaming' GROUP BY name),
waiting AS (SELECT count(*) AS files, min(modification) AS since FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'),
client AS (SELECT * FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()),
subscription AS ($subscriptions_sql),
patroni (config) AS (SELECT pg_read_file('patroni.dynamic.json', 0, 1048576, true)::jsonb),
fact (metric, label, text, value) AS (
    SELECT 'in_recovery', '', '', standby::int::numeric FROM server
    UNION ALL SELECT 'standby_streaming', 'standby', name, streams::int FROM member
    UNION ALL SELECT 'standby_lag_bytes', 'standby', name, lag FROM member
    UNION ALL SELECT 'synchronous_standbys', '', '', count(*) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')
    UNION ALL SELECT 'archive_waiting_files', '', '', files FROM waiting
    UNION ALL SELECT 'archive_waiting_seconds', '', '', extract(epoch FROM now() - since)::bigint FROM waiting
    UNION ALL SELECT 'archive_failing', '', '', (last_failed_time > coalesce(last_archived_time, '-infinity'))::int FROM pg_stat_archiver
    UNION ALL SELECT 'archive_idle_seconds', '', '',
        extract(epoch FROM now() - coalesce(last_archived_time, pg_postmaster_start_time()))::bigint FROM pg_stat_archiver
    UNION ALL SELECT 'slot_active', 'slot', slot_name::text, active::int FROM pg_replication_slots
    UNION ALL SELECT 'slot_lost', 'slot', slot_name::text, (to_jsonb(s) ->> 'wal_status' = 'lost')::int FROM pg_replication_slots s
    UNION ALL SELECT 'slot_retained_bytes', 'slot', slot_name::text, greatest(lsn - restart_lsn, 0) FROM pg_replication_slots, server
    UNION ALL SELECT 'slot_withheld', 'slot', key, 1 FROM patroni, jsonb_each(config -> 'withheld_slots')
        WHERE value ? 'plugin' AND config -> 'slots' -> key ? 'plugin' IS NOT TRUE
    UNION ALL SELECT 'subscription_failing', 'subscription', database || '.' || name, failing::int FROM subscription
    UNION ALL SELECT 'subscription_asynchronous', 'subscription', database || '.' || name, asynchronous::int FROM subscription WHERE enabled
    UNION ALL SELECT 'xid_age', 'database', datname::text, age(datfrozenxid) FROM pg_database
    UNION ALL SELECT 'multixact_age', 'database', datname::text, mxid_age(datminmxid) FROM pg_database
    UNION ALL SELECT 'checksum_failures', '', '', sum(checksum_failures) FROM pg_stat_database
    UNION ALL SELECT 'transactions_total', '', '', sum(xact_commit + xact_rollback) FROM pg_stat_database
    UNION ALL SELECT 'connections', '', '', count(*) FROM client
    UNION ALL SELECT 'connection_limit', '', '', current_setting('max_connections')::int
        - current_setting('superuser_reserved_connections')::int - coalesce(current_setting('reserved_connections', true)::int, 0)
    UNION ALL SELECT 'idle_transaction_seconds', '', '', extract(epoch FROM now() - min(state_change))::bigint
        FROM client WHERE state LIKE 'idle in transaction%'
    UNION ALL SELECT 'lock_wait_seconds', '', '', extract(epoch FROM now() - min(coalesce(
        (SELECT min((to_jsonb(l) ->> 'waitstart')::timestamptz) FROM pg_locks l WHERE l.pid = client.pid AND NOT granted),
        query_start)))::bigint FROM client WHERE wait_event_type = 'Lock')
SELECT 'howdah_postgres_' || metric || CASE WHEN label = '' THEN '' ELSE '{' || label || '=\"'
    || replace(replace(replace(text, chr(92), chr(92) || chr(92)), '\"', chr(92) || '\"'), chr(10), chr(92) || 'n') || '\"}' END
    || ' ' || coalesce(value, 0) FROM fact ORDER BY metric, text;"

sql_part() {
    find_psql "$bin_directory"
    psql_wrapper="$as_postgres timeout -k 1 12"
    psql_read_only_session /var/run/postgresql "$port" 5 jit=off
    export PGCLIENTENCODING=UTF8
    # A single failed login, for example during a restart, is not reported.
    for pause in 0 2; do
        [ "$pause" = 0 ] || sleep "$pause"
        facts=$(printf '%s\n' "$facts_sql" | run_psql -v "members=$members")
        status=$?
        [ "$status" = 2 ] || break
    done
    # psql exits with 3 if it could log in and the query failed.
    echo "howdah_postgres_up $((status == 0 || status == 3))"
    [ "$status" = 0 ] || return
    # A database name can be in any encoding, and node_exporter rejects a file that is not UTF-8.
    printf '%s\n' "$facts" | iconv -c -f UTF-8 -t UTF-8 || true
}

# The file belongs to postgres, so root does not read it. A report that is older than a minute fails.
member_part() { $as_postgres find "/run/member_check_$cluster/metrics.prom" -type f -mmin -1 -exec cat {} + | grep '^howdah_member_'; }

convert_json() {
    patroni_python_wrapper='timeout -k 1 15'
    run_patroni_python -I -S -c "$(cat core/monitoring/scripts/metrics_from_json.py)" "$@"
}

restore_test_part() { convert_json restore-test "$test_state" "$location1" "$location2"; }

# NUMBER
repository_part() {
    pgbackrest_wrapper="$as_postgres timeout -k 1 90"
    info=$(query_pgbackrest "$cluster" --log-level-file=off ${location2:+"--repo=$1"} info --output=json)
    printf '%s\n' "$info" | convert_json backup "$1"
}

certificates_part() {
    status=0
    for file in $certificates; do
        if end=$(timeout -k 1 10 openssl x509 -noout -enddate -in "$file") && end=$(date -d "${end#*=}" +%s); then
            echo "howdah_certificate_expiry_timestamp_seconds{file=\"$file\"} $end"
        else
            status=1
        fi
    done
    return "$status"
}

# A PgBouncer that does not answer is reported by howdah_pooler_up, and is not a failure of the collector.
pooler_part() {
    for pooler in $poolers; do
        figures=$(pooler_figures "${pooler#*:}" "${pooler%%:*}" 5)
        printf 'up %s\n%s\n' "$((${#figures} > 0))" "$figures" | sed -n "s/^\([a-z_]*\) /howdah_pooler_\1{port=\"${pooler%%:*}\"} /p"
    done
}

virtual_ip_part() {
    held=$(ip -o addr show to "$virtual_ip") || return
    echo "howdah_virtual_ip_held $((${#held} > 0))"
    timeout -k 1 10 systemctl -q is-active "$keepalived"
    echo "howdah_keepalived_up $(($? == 0))"
}

# PART COMMAND…: replaces the part's file atomically. node_exporter requires that a metric has the same help text in all files.
collect() {
    part=$1
    shift
    {
        ("$@")
        success=$(($? == 0))
        echo '# HELP howdah_collector_success Whether the last run of this part succeeded.'
        echo "howdah_collector_success{part=\"$part\"} $success"
        echo '# HELP howdah_collector_timestamp_seconds When the last run of this part ended.'
        echo "howdah_collector_timestamp_seconds{part=\"$part\"} $(date +%s)"
    } </dev/null >"$directory/$part.new" && mv "$directory/$part.new" "$directory/$part.prom"
}

# PART SETTING COMMAND…: collects in the background, so that a part that hangs delays no other. Without the setting, the part is turned off.
start() {
    part=$1 setting=$2
    shift 2
    if [ -n "$setting" ]; then
        collect "$part" "$@" &
    elif [ -e "$directory/$part.prom" ]; then
        rm -f "$directory/$part.prom"
    fi
}

cd / || exit
umask 022
[ -d "$directory" ] || mkdir -p "$directory" || exit
case $speed in
fast)
    start sql "$port" sql_part
    start member "$port" member_part
    start restore_test "$location1" restore_test_part
    start pooler "$poolers" pooler_part
    start virtual_ip "$virtual_ip" virtual_ip_part
    ;;
slow)
    start repo1 "$location1" repository_part 1
    start repo2 "$location2" repository_part 2
    start certificates "$certificates" certificates_part
    ;;
*) echo "usage: $0 fast|slow" >&2 && exit 2 ;;
esac
wait
