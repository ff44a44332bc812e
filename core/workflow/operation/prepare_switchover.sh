# shellcheck shell=sh
# Waits for a running backup, and runs CHECKPOINT. Stdin has the seconds to wait, and "fail" or "continue" for when they are up.
#
# A checkpoint now leaves less to write while there is no leader.
. core/cluster/server_session.sh
read -r seconds when_busy
while [ -n "$(run_psql -c "SELECT 1 FROM pg_stat_activity WHERE application_name = 'pgBackRest [backup]'")" ]; do
    [ -n "${waiting:-}" ] || echo howdah-backup-runs >&2
    waiting=yes seconds=$((seconds - 1))
    if [ "$seconds" -lt 0 ]; then
        [ "$when_busy" = fail ] || break
        echo 'a backup is still running, and a switchover would cancel it' >&2
        exit 1
    fi
    sleep 1
done
run_psql -c 'SET statement_timeout = 0' -c CHECKPOINT
