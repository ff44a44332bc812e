# shellcheck shell=sh
# PORT BIN-DIRECTORY: runs a checkpoint.
. core/tools/scripts/find_psql.sh
. core/tools/scripts/psql.sh
find_psql "$2"
psql_session /var/run/postgresql "$1"
run_psql -c CHECKPOINT
