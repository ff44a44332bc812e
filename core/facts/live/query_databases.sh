# shellcheck shell=sh
# PSQL SOCKET-DIRECTORY PORT SERVER-SQL NAMES-SQL DATABASE-SQL SECONDS: prints one line for the server, one for each database, and "complete".
. core/tools/scripts/psql_read_only.sh
psql=$1
# An update may have removed TimescaleDB's library.
psql_read_only_session "$2" "$3" "$7" timescaledb.disable_load=on
export PGCLIENTENCODING=UTF8
answers=$(run_psql -c "$4" -c "$6" -c "$5") || exit
printf "%s\n" "$answers" | {
    IFS= read -r server
    IFS= read -r database
    printf "%s\n" "$server" "$database"
    while IFS= read -r PGDATABASE; do
        run_psql -c "$6" </dev/null
    done
}
echo complete
