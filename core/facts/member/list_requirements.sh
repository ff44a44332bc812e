# shellcheck shell=sh
# PSQL SOCKET-DIRECTORY PORT SECONDS CLUSTER-SQL CONFIGURATION-SQL DATABASE-SQL WANTED: runs the queries of member.sh. Each database costs a
# connection, so more than ten are read only on a primary, and only if WANTED is "true"; with "always", also on a replica.
. core/tools/scripts/psql_read_only.sh
. core/tools/scripts/psql_each.sh
psql=$1
psql_read_only_session "$2" "$3" "$4" jit=off timescaledb.disable_load=on
export PGCLIENTENCODING=SQL_ASCII # passes names and files on as bytes
run_psql -c "SELECT concat_ws(chr(9), tag, setting) FROM pg_config, unnest(ARRAY['bin', 'programs']) AS tag WHERE name = 'BINDIR'" -c "$6" -c "$5" </dev/null || exit
answer=$(run_psql -c 'SELECT pg_is_in_recovery()' -c "$database_names_sql" </dev/null) || exit
databases=$(printf '%s\n' "$answer" | sed 1d) wanted=false
case $answer in f*)
    echo primary
    wanted=$8
    run_psql <<'SQL'
SELECT $$SELECT concat_ws(chr(9), 'collation', datname, '', datcollversion, actual) FROM pg_database, pg_database_collation_actual_version(oid) AS actual
    WHERE datallowconn AND datcollversion <> actual ORDER BY oid DESC LIMIT 20$$ WHERE current_setting('server_version_num')::int >= 150000 \gexec
SQL
    ;;
esac
if [ "$wanted" = true ] || [ "$8" = always ] || [ "$(printf '%s\n' "$databases" | wc -l)" -le 10 ]; then run_psql_in_each "$databases" "$7"; else echo skipped; fi
