# shellcheck shell=sh
# shellcheck disable=SC2034,SC2154 # collect_metrics.sh reads these queries, and alert_sql.sh has their parts
. core/facts/live/alert_sql.sh

patroni_config_sql="SELECT pg_read_file('patroni.dynamic.json', 0, 1048576, true)::jsonb"
# Follows a WITH clause that defines "fact". Each of its rows is a metric, its label's name and value, and its value.
metric_lines_sql="
SELECT 'howdah_postgres_' || metric || CASE WHEN label = '' THEN '' ELSE '{' || label || '=\"'
    || replace(replace(replace(text, chr(92), chr(92) || chr(92)), '\"', chr(92) || '\"'), chr(10), chr(92) || 'n') || '\"}' END
    || ' ' || coalesce(value, 0) FROM fact ORDER BY metric, text;"

server_metrics_sql="
WITH server AS (SELECT pg_is_in_recovery() AS standby,
    CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END AS lsn),
member AS (SELECT name, count(r.pid) > 0 AS streams, max(greatest(lsn - replay_lsn, 0)) AS lag
    FROM server CROSS JOIN unnest(string_to_array(:'members', ',')) AS name
    LEFT JOIN pg_stat_replication r ON application_name = name AND state = 'streaming' GROUP BY name),
waiting AS ($ready_files_sql),
patroni (config) AS ($patroni_config_sql),
risks (risk) AS MATERIALIZED ($risks_sql),
slot AS (SELECT s.* FROM risks, jsonb_to_recordset(nullif(risk -> 'slots', 'null'))
    AS s(name text, physical bool, active bool, lost bool, synced bool)),
subscription AS (SELECT s.* FROM risks, jsonb_to_recordset(nullif(risk -> 'subscriptions', 'null'))
    AS s(name text, database text, enabled bool, failing bool, asynchronous bool)),
fact (metric, label, text, value) AS (
    SELECT 'in_recovery', '', '', standby::int::numeric FROM server
    UNION ALL SELECT 'standby_streaming', 'standby', name, streams::int FROM member
    UNION ALL SELECT 'standby_lag_bytes', 'standby', name, lag FROM member
    UNION ALL SELECT 'synchronous_standbys', '', '', count(*) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')
    UNION ALL SELECT 'archive_waiting_files', '', '', files FROM waiting
    UNION ALL SELECT 'archive_waiting_seconds', '', '', extract(epoch FROM now() - since)::bigint FROM waiting
    UNION ALL SELECT 'archive_failing', '', '', ($archive_failing_sql)::int FROM pg_stat_archiver
    UNION ALL SELECT 'archive_idle_seconds', '', '',
        extract(epoch FROM now() - coalesce(last_archived_time, pg_postmaster_start_time()))::bigint FROM pg_stat_archiver
    UNION ALL SELECT 'slot_active', 'slot', name, active::int FROM slot
    UNION ALL SELECT 'slot_lost', 'slot', name, lost::int FROM slot
    UNION ALL SELECT 'slot_retained_bytes', 'slot', slot_name::text, greatest(lsn - restart_lsn, 0) FROM pg_replication_slots, server WHERE NOT temporary
    UNION ALL SELECT 'slot_left', 'slot', name, 1 FROM slot, server, patroni
        WHERE standby AND NOT physical AND lost IS NOT TRUE AND synced IS NOT TRUE AND config -> 'slots' ? name IS NOT TRUE
    UNION ALL SELECT 'slot_withheld', 'slot', key, 1 FROM patroni, jsonb_each(config -> 'withheld_slots')
        WHERE value ? 'plugin' AND config -> 'slots' -> key ? 'plugin' IS NOT TRUE
    UNION ALL SELECT 'subscription_failing', 'subscription', database || '.' || name, failing::int FROM subscription
    UNION ALL SELECT 'subscription_asynchronous', 'subscription', database || '.' || name, asynchronous::int FROM subscription WHERE enabled
    UNION ALL SELECT 'xid_age', 'database', datname::text, age(datfrozenxid) FROM pg_database
    UNION ALL SELECT 'multixact_age', 'database', datname::text, mxid_age(datminmxid) FROM pg_database
    UNION ALL SELECT 'checksum_failures', '', '', sum(checksum_failures) FROM pg_stat_database
    UNION ALL SELECT 'transactions_total', '', '', sum(xact_commit + xact_rollback) FROM pg_stat_database
    UNION ALL SELECT 'checkpoint_timestamp_seconds', '', '', extract(epoch FROM checkpoint_time)::bigint FROM pg_control_checkpoint(), server WHERE NOT standby
    UNION ALL SELECT 'connections', '', '', ($sessions_sql)
    UNION ALL SELECT 'connection_limit', '', '', current_setting('max_connections')::int - ($reserved_connections_sql)
    UNION ALL SELECT 'idle_transaction_seconds', '', '', (risk #>> '{idle,seconds}')::bigint FROM risks
    UNION ALL SELECT 'lock_wait_seconds', '', '', (risk #>> '{lock,seconds}')::bigint FROM risks
    UNION ALL SELECT 'blocked_sessions', '', '', (risk #>> '{blocked,waiting}')::bigint FROM risks
    UNION ALL SELECT 'blocked_seconds', '', '', (risk #>> '{blocked,seconds}')::bigint FROM risks
    UNION ALL SELECT 'prepared_transaction_seconds', '', '', (risk #>> '{prepared,seconds}')::bigint FROM risks
    UNION ALL SELECT 'xmin_horizon_age', '', '', (risk #>> '{horizon,age}')::bigint FROM risks)
$metric_lines_sql"

# The texts stay in PostgreSQL. The label is that of KnownQuery::id.
statement_metrics_sql="
SELECT count(*) > 0 AS found, min(extnamespace::regnamespace::text) AS home FROM pg_extension
WHERE extname = 'pg_stat_statements' AND extversion !~ '^1[.][0-7]\$' AND current_setting('shared_preload_libraries') LIKE '%pg_stat_statements%' \\gset
\\if :found
WITH known AS (SELECT concat_ws('.', dbid, userid, queryid) AS id, sum(calls) AS calls, sum(total_exec_time)::numeric / 1000 AS seconds
    FROM :home.pg_stat_statements(false) GROUP BY 1 ORDER BY 3 DESC LIMIT 200),
fact (metric, label, text, value) AS (SELECT 'statement_calls_total', 'statement', id, calls FROM known
    UNION ALL SELECT 'statement_seconds_total', 'statement', id, round(seconds, 4) FROM known)
$metric_lines_sql
\\endif"

# For query_blocker.sh.
blocker_metric_sql="
SELECT format('howdah_postgres_blocker{pid=\"%s\",table=\"%s\",mode=\"%s\"} 1', pid,
    translate(blocker.table, chr(34) || chr(92) || chr(10), chr(39)), coalesce(mode, 'row lock')) FROM blocker;"

# An override counts if ALTER SYSTEM has changed archiving, or has blocked writes.
setting_metrics_sql="
WITH found (settings) AS MATERIALIZED ($settings_sql),
patroni (config) AS ($patroni_config_sql),
setting AS (SELECT key AS name, value ->> 'value' AS value, value ->> 'file' LIKE '%/postgresql.auto.conf' AS is_own,
    config #>> ARRAY['postgresql', 'parameters', key] AS wanted FROM patroni, found, jsonb_each(settings -> 'settings')),
fact (metric, label, text, value) AS (
    SELECT 'config_faults', '', '', jsonb_array_length(nullif(settings -> 'faults', 'null')) FROM found
    UNION ALL SELECT 'setting_unsafe', 'setting', name, (value <> safe)::int FROM setting JOIN (VALUES ('fsync', 'on'), ('full_page_writes', 'on'),
        ('autovacuum', 'on'), ('track_counts', 'on'), ('zero_damaged_pages', 'off'), ('ignore_checksum_failure', 'off'),
        ('recovery_min_apply_delay', '0')) AS known (name, safe) USING (name)
    UNION ALL SELECT 'setting_overridden', 'setting', name, 1 FROM setting WHERE is_own AND CASE
        WHEN name IN ('archive_command', 'archive_mode') THEN value <> CASE wanted WHEN 'true' THEN 'on' WHEN 'false' THEN 'off' ELSE wanted END
        WHEN name = 'default_transaction_read_only' THEN lower(value) IN ('on', 'true', 'yes', '1')
        ELSE name = 'synchronous_standby_names' AND value <> '' END)
$metric_lines_sql"
