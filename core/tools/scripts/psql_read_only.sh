# shellcheck shell=sh
. core/tools/scripts/psql.sh

# SOCKET-DIRECTORY PORT SECONDS [NAME=VALUE…]: psql_session for monitoring, with a time limit for the connection and for each statement.
# PGREQUIREPEER rejects a socket that another user has created in /tmp.
psql_read_only_session() {
    psql_host=$1 psql_port=$2 psql_seconds=$3
    shift 3
    PGOPTIONS=$session_options # maintenance_session reads from the data disk, which may hang
    psql_connection "$psql_host" "$psql_port" "statement_timeout=${psql_seconds}s" default_transaction_read_only=on \
        log_min_duration_statement=-1 "$@" # on a slow server, the polls would fill the log
    export PGUSER=postgres PGREQUIREPEER=postgres PGCONNECT_TIMEOUT="$psql_seconds" PGAPPNAME=howdah
    unset PGPASSFILE PGPASSWORD PGSSLMODE PGTARGETSESSIONATTRS
}
