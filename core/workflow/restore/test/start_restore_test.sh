# shellcheck shell=sh
# UNIT CLEANUP_UNIT RECORD…: runs the restore test, follows its log, and prints each record that it wrote.
unit=$1
systemctl -q enable "$2" # also loads the unit files
shift 2
started=$(date +%s)
journalctl -f -u "$unit" --since "@$started" -o cat 2>/dev/null &
follower=$!
trap 'kill "$follower" 2>/dev/null || true' EXIT
trap 'exit 1' HUP INT TERM PIPE # otherwise dash would skip the EXIT trap
status=0
systemctl -q start "$unit" || status=$?
systemctl reset-failed "$unit" 2>/dev/null || true
kill "$follower" 2>/dev/null || true
wait "$follower" 2>/dev/null || true
for record; do
    [ -z "$(find "$record" -maxdepth 0 -type f -newermt "@$started" 2>/dev/null)" ] ||
        printf '\nhowdah-test-record %s\n' "$(head -c 8192 "$record")"
done
exit "$status"
