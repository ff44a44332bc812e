# shellcheck shell=sh
# PORT BIN-DIRECTORY: the start of each script that serverScript() runs.
. core/tools/scripts/find_psql.sh
. core/tools/scripts/find_socket.sh
. core/tools/scripts/psql_read_only.sh
find_psql "$2"
find_socket "$1"
psql_read_only_session "$socket_directory" "$1" 5
export LC_ALL=C.UTF-8
