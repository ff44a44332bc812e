# shellcheck shell=sh
# shellcheck disable=SC2090 # libpq reads the backslash
# The one place where a script calls psql. The script sets psql to the program, or calls find_psql.
. core/tools/scripts/maintenance_session.sh

psql_wrapper=
# ARGUMENT…: never prompts, ignores psqlrc, prints bare rows, and stops at the first error.
# shellcheck disable=SC2154
run_psql() { $psql_wrapper "$psql" -XAtqw -v ON_ERROR_STOP=1 "$@"; }

# SOCKET-DIRECTORY PORT [NAME=VALUE…]: exports the connection and its settings. To use another database, set PGDATABASE afterwards: -d would
# read a name with = as a connection string. The search path keeps a superuser from calling functions that the owner of a database has created.
psql_session() {
    maintenance_session "$1" "$2"
    psql_connection "$@"
}

# The same, with the PGOPTIONS that are already set.
psql_connection() {
    export PGHOST="$1" PGPORT="$2" PGDATABASE=postgres PGOPTIONS="$PGOPTIONS -c search_path=pg_catalog"
    unset PGSERVICE PGSERVICEFILE
    shift 2
    for psql_setting; do PGOPTIONS="$PGOPTIONS -c $psql_setting"; done
}
