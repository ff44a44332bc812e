# shellcheck shell=sh
# shellcheck disable=SC2154 # the variables come from the head
# shellcheck disable=SC2317,SC2329 # job calls functions by name
# shellcheck disable=SC2034 # services.sh reads risks_sql
#
# The health checks of the fact script; see facts.sh.
. core/tools/scripts/psql_read_only.sh
. core/facts/live/subscriptions.sh

# Patroni copies a logical slot to a new replica even if it starts before that replica's first WAL. wal_status does not show that.
oldest_wal_sql="SELECT min(('x' || substr(name, 9, 8))::bit(32)::bigint * 4294967296.0
    + ('x' || substr(name, 17, 8))::bit(32)::bigint * pg_size_bytes(current_setting('wal_segment_size'))) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}'"

# Part of live_sql, so it runs at every poll and reads only shared memory. pg_locks briefly blocks the lock manager: it is read only while a
# session waits for a lock. VACUUM has an xmin but does not hold back the horizon.
risks_sql="
SELECT jsonb_build_object(
    'slots', (SELECT jsonb_agg(jsonb_build_object('name', slot_name, 'physical', slot_type = 'physical', 'active', active,
            'lost', wal_status = 'lost' OR CASE WHEN slot_type = 'logical' THEN restart_lsn - '0/0' < ($oldest_wal_sql) END,
            'safe', safe_wal_size, 'database', database,
            'retained', CASE WHEN NOT pg_is_in_recovery() THEN pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)::bigint END) ORDER BY slot_name)
        FROM pg_replication_slots WHERE NOT temporary),
    'subscriptions', (SELECT jsonb_agg(subscription ORDER BY database, name) FROM ($subscriptions_sql) AS subscription),
    'prepared', (SELECT jsonb_build_object('gid', gid, 'database', database, 'seconds', extract(epoch FROM now() - prepared)::bigint)
        FROM pg_prepared_xacts ORDER BY prepared LIMIT 1),
    'idle', (SELECT jsonb_build_object('pid', pid, 'user', usename, 'seconds', extract(epoch FROM now() - state_change)::bigint)
        FROM pg_stat_activity WHERE state = 'idle in transaction' AND backend_type = 'client backend' ORDER BY state_change LIMIT 1),
    'lock', CASE WHEN EXISTS (SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock') THEN (
        SELECT jsonb_build_object('pid', pid, 'user', usename, 'seconds', extract(epoch FROM now() - since)::bigint)
        FROM (SELECT pid, (to_jsonb(waiting) ->> 'waitstart')::timestamptz AS since FROM pg_locks AS waiting WHERE NOT granted) AS waits
            JOIN pg_stat_activity USING (pid) WHERE backend_type = 'client backend' ORDER BY since LIMIT 1) END,
    'horizon', (SELECT jsonb_build_object('holder', holder, 'name', name, 'age', age) FROM (
            SELECT 'session', pid::text, greatest(age(backend_xmin), age(backend_xid)) FROM pg_stat_activity
                WHERE backend_type = 'client backend' AND pid <> pg_backend_pid() AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
            UNION ALL SELECT 'standby', application_name, age(backend_xmin) FROM pg_stat_replication
            UNION ALL SELECT 'slot', slot_name::text, greatest(age(xmin), age(catalog_xmin)) FROM pg_replication_slots
                WHERE wal_status IS DISTINCT FROM 'lost'
        ) AS holders(holder, name, age) WHERE age > 0 ORDER BY age DESC, holder LIMIT 1))"

# SOCKET-DIRECTORY SCRIPT ARGUMENTS…: runs a check as postgres with a time limit. Its errors are part of the output.
health_check() (
    # An update may have removed TimescaleDB's library.
    psql_read_only_session "$1" "$postgres_port" "$patience" lock_timeout=1s timescaledb.disable_load=on
    export PGCLIENTENCODING=UTF8
    script=$2
    shift 2
    as_postgres timeout -k 1 15 sh -c "$script" check "$psql" "$@" 2>&1
    case $? in 124 | 137) printf '\nERROR: timed out after 15 s\n' ;; esac
)

# SOCKET-DIRECTORY. The head defines the scripts only if the request includes the health checks.
health_checks() {
    [ -n "$check_databases" ] || return 0
    job health-databases health_check "$1" "$check_databases"
    [ -n "$stanza" ] || return 0
    job health-archive health_check "$1" "$check_repository" "$stanza" archive
    job health-backup health_check "$1" "$check_repository" "$stanza" backup
    has_second_repository || return 0
    job health-archive-second health_check "$1" "$check_repository" "$stanza" archive --repo=2
    job health-backup-second health_check "$1" "$check_repository" "$stanza" backup --repo=2
}
