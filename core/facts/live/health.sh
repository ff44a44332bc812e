# shellcheck shell=sh
# shellcheck disable=SC2154 # the variables come from the head
# shellcheck disable=SC2317,SC2329 # job calls functions by name
#
# The health checks of the fact script (see facts.sh) and of the metrics collector.
. core/tools/scripts/psql_read_only.sh

check_seconds=15
# SOCKET-DIRECTORY SCRIPT ARGUMENTS…: runs a check as postgres with a time limit. Its errors are part of the output.
health_check() (
    # An update may have removed TimescaleDB's library.
    psql_read_only_session "$1" "$postgres_port" "$patience" lock_timeout=1s timescaledb.disable_load=on
    export PGCLIENTENCODING=UTF8
    script=$2
    shift 2
    as_postgres timeout -k 1 "$check_seconds" sh -c "$script" check "$psql" "$@" 2>&1
    case $? in 124 | 137) printf '\nERROR: timed out after %s s\n' "$check_seconds" ;; esac
)

# SOCKET-DIRECTORY. The head defines the scripts only if the request includes the health checks.
health_checks() {
    [ -n "$check_databases" ] || return 0
    job health-databases health_check "$1" "$check_databases"
    [ -n "$stanza" ] || return 0
    job health-archive health_check "$1" "$check_repository" "$stanza" archive
    job health-backup health_check "$1" "$check_repository" "$stanza" backup
    has_second_repository || return 0
    job health-archive-second health_check "$1" "$check_repository" "$stanza" archive --repo=2
    job health-backup-second health_check "$1" "$check_repository" "$stanza" backup --repo=2
}
