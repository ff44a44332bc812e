# shellcheck shell=sh
# PORT BIN-DIRECTORY DATABASE: runs the maintenance SQL on stdin in that database. The server ends it when this client is stopped.
. core/tools/scripts/find_psql.sh
. core/tools/scripts/find_socket.sh
. core/tools/scripts/psql.sh
find_psql "$2"
find_socket "$1"
psql_session "$socket_directory" "$1" lock_timeout=60s client_connection_check_interval=2s
export PGDATABASE="$3" PGUSER=postgres PGREQUIREPEER=postgres PGAPPNAME=howdah-vacuum PGCLIENTENCODING=UTF8 PGCONNECT_TIMEOUT=10
psql_wrapper='exec'
run_psql -f -
