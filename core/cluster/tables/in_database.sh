# shellcheck shell=sh
# PORT BIN-DIRECTORY DATABASE SECONDS: runs the SQL on stdin in that database. Only a lock on a system catalog can make it wait.
. core/tools/scripts/find_psql.sh
. core/tools/scripts/find_socket.sh
. core/tools/scripts/psql_read_only.sh
find_psql "$2"
find_socket "$1"
# An update may have removed TimescaleDB's library.
psql_read_only_session "$socket_directory" "$1" "$4" lock_timeout=1s jit=off max_parallel_workers_per_gather=0 work_mem=8MB timescaledb.disable_load=on
export PGDATABASE="$3" PGCONNECT_TIMEOUT=5
# A server cannot convert from SQL_ASCII, and would reject a name that is not valid UTF-8.
run_psql -c "SELECT FROM set_config('client_encoding', CASE getdatabaseencoding() WHEN 'SQL_ASCII' THEN 'SQL_ASCII' ELSE 'UTF8' END, false)" -f -
