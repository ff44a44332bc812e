# shellcheck shell=sh
# Waits for a running backup, and runs CHECKPOINT. Stdin has the seconds to wait, "fail" or "continue" for when they are up, and the seconds after
# which this gives up if nothing advances. With -1 seconds, it only waits until the backup has ended.
#
# A checkpoint now leaves less to write while there is no leader.
. core/cluster/server_session.sh
. core/tools/scripts/watch_progress.sh
read -r seconds when_busy stall_seconds
watch_progress "$stall_seconds" $$ '' '\S*pgbackrest .*backup'
while [ -n "$(run_psql -c "SELECT 1 FROM pg_stat_activity WHERE application_name = 'pgBackRest [backup]'")" ]; do
    [ -n "${waiting:-}" ] || echo howdah-backup-runs >&2
    if [ "$seconds" -eq 0 ]; then
        [ "$when_busy" = fail ] || break
        echo 'a backup is still running, and a switchover would cancel it' >&2
        exit 1
    fi
    waiting=yes seconds=$((seconds - 1))
    sleep 1
done
[ "$seconds" -lt 0 ] || run_psql -c 'SET statement_timeout = 0' -c CHECKPOINT
