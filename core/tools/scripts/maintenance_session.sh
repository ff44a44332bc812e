# shellcheck shell=sh
# The settings of Howdah's own sessions, and of pgBackRest's. They override what the cluster, a database or the role postgres has set.
# core/programs/howdah/server/settings.py has the same ones.
session_options='-c role=none -c statement_timeout=0 -c lock_timeout=0 -c idle_in_transaction_session_timeout=0 -c temp_file_limit=-1'
session_options="$session_options -c default_transaction_read_only=off -c default_transaction_isolation=read\\ committed"
# Keeps these statements out of Top queries. A server that has not loaded the module accepts the parameter too.
session_options="$session_options -c pg_stat_statements.track=none"

# SOCKET-DIRECTORY PORT: exports PGOPTIONS. A server rejects a parameter that it does not know, so this reads its version from the data disk.
maintenance_session() {
    session_version=0
    { { read -r _ && IFS= read -r session_data; } <"$1/.s.PGSQL.$2.lock" && IFS=. read -r session_version _ <"$session_data/PG_VERSION"; } 2>/dev/null || :
    export PGOPTIONS="$session_options"
    case $session_version in 1[4-9] | [2-9][0-9]) PGOPTIONS="$PGOPTIONS -c idle_session_timeout=0" ;; esac
    case $session_version in 1[7-9] | [2-9][0-9]) PGOPTIONS="$PGOPTIONS -c transaction_timeout=0" ;; esac
}
