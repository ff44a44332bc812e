# shellcheck shell=sh
# Runs on the leader, and fails unless a candidate streams and has flushed the leader's WAL, including a new record.
# Stdin has the seconds for which no candidate needs to be connected, and their names.
#
# A leader that cannot be queried is not held back: it may be the reason for the switchover. Neither is a standby leader, whose WAL the
# other site still has.
#
# A cascading replica is refused: the leader's shutdown waits only for its own standbys, and Patroni promotes a named candidate at once.
. core/cluster/server_session.sh
read -r patience candidates
psql_wrapper='timeout -k 1 7'

# A commit is flushed at once only if its transaction has written WAL. The restore point changes nothing else.
position_sql='SELECT pg_current_wal_flush_lsn()'
target=$(run_psql -c 'SET synchronous_commit = local' -c "SELECT FROM txid_current(), pg_create_restore_point('howdah switchover')" -c "$position_sql" 2>/dev/null) ||
    target=$(run_psql -c "$position_sql" 2>/dev/null) || exit 0
target=$(printf %s "$target" | tr -d '\n')

# A replica reports at least every 10 seconds by default, so one that has been silent for longer is not merely slow.
query="SELECT greatest(pg_wal_lsn_diff('$target', flush_lsn), (state <> 'streaming')::int), CASE WHEN reply_time < now() - interval '11 s' THEN 2 ELSE 10 END
    FROM pg_stat_replication WHERE application_name = ANY (string_to_array(:'candidates', ' ')) ORDER BY 1 LIMIT 1"
began=$(date +%s) advanced=$began least=''
while :; do
    row=$(echo "$query" | run_psql -v candidates="$candidates" 2>/dev/null) || {
        [ -n "${now:-}" ] || exit 0
        break # the last answer was that it lacks WAL
    }
    missing=${row%|*} limit=${row#*|} now=$(date +%s)
    [ "$missing" != 0 ] || exit 0
    if [ -n "$missing" ] && [ "$missing" -lt "${least:-$((missing + 1))}" ]; then least=$missing advanced=$now; fi
    [ "${limit:-0}" -gt "$patience" ] || limit=$patience
    if [ $((now - advanced)) -ge "$limit" ] || [ $((now - began)) -ge 80 ]; then break; fi
    sleep 0.05
done
if [ -n "$missing" ]; then echo "howdah-error candidate-behind $missing $candidates"; else echo "howdah-error candidate-absent $candidates"; fi >&2
exit 1
