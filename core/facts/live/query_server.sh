# shellcheck shell=sh
# PSQL SOCKET-DIRECTORY-OR-ADDRESS PORT SQL SECONDS: runs one query.
. core/tools/scripts/psql_read_only.sh
psql=$1 psql_wrapper='exec'
psql_read_only_session "$2" "$3" "$5"
export PGCLIENTENCODING=UTF8
run_psql -c "$4"
