# shellcheck shell=sh
# Runs the SQL on stdin.
. core/cluster/server_session.sh
# shellcheck disable=SC2119
run_psql
