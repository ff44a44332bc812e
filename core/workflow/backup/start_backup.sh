# shellcheck shell=sh
# UNIT: runs the backup service, and follows its log.
#
# A start waits for a running backup, or joins one of its own type. systemd reports success for a unit whose condition failed.
unit=$1
for other in "$unit" "${unit%@*}"@full.service "${unit%@*}"@diff.service "${unit%@*}"@incr.service; do
    [ "$(systemctl show -p ActiveState --value "$other")" != activating ] || { echo "howdah-backup-runs $other" && break; }
done
journalctl -f -u "$unit" --since "@$(date +%s)" -o cat 2>/dev/null &
trap 'kill "$!" 2>/dev/null || true' EXIT
trap 'exit 1' HUP INT TERM PIPE # otherwise dash would skip the EXIT trap
systemctl start "$unit"
if [ "$(systemctl show -p Result --value "$unit")" = exec-condition ]; then
    echo 'howdah-error backup-not-leader' >&2
    exit 1
fi
