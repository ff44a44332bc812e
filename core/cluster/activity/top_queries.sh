# shellcheck shell=sh
# Runs the query on stdin in each database until one returns a result.
#
# The figures are the whole server's, but only a database that has the extension shows them.
. core/cluster/server_session.sh
sql=$(cat)
databases=$(run_psql -c "SELECT datname FROM pg_database JOIN pg_stat_database USING (datname)
    WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 AND position(chr(10) IN datname) = 0
        AND current_setting('shared_preload_libraries') LIKE '%pg_stat_statements%'
    ORDER BY datname <> 'postgres', xact_commit DESC LIMIT 20")
[ -n "$databases" ] || { echo not-loaded; exit; }
while IFS= read -r PGDATABASE; do
    found=$(printf '%s\n' "$sql" | run_psql)
    [ -z "$found" ] || { printf '%s\n' "$found"; exit; }
done <<END
$databases
END
echo not-created
