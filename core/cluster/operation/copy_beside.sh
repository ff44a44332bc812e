# shellcheck shell=sh
# DATA UNIT KIB: renames the data directory, so that Patroni reinitializes the member. KIB is the least free space that this requires.
#
# A server that is stopped archives what it has written first, and may outlive its Patroni with that. Who only reads there, such as a person's
# shell, does not mind another name. The empty directory is for pgBackRest, which makes none. Whoever started this may be gone by the end.
data=$1 unit=$2 needed=$3
real=$(readlink -f "$data")
is_in_use() {
    for process in /proc/[0-9]*; do
        { read -r name <"$process/comm"; } 2>/dev/null || continue
        case $name in postgres | pg_* | pgbackrest) ;; *) continue ;; esac
        if find "$process/cwd" "$process/fd" \( -lname "$real" -o -lname "$real/*" \) 2>/dev/null | grep -q .; then return 0; fi
    done
    return 1
}
overwrite='To replace the data directory without keeping the old one, use the overwrite option (howdahctl reinit --overwrite)'
refuse() {
    echo "$1" >&2
    exit 1
}
if [ -L "$data/pg_wal" ] || [ -n "$(ls -A "$data/pg_tblspc")" ]; then
    refuse "pg_wal or tablespaces of $data are stored outside that directory, and a new base backup would overwrite them. $overwrite"
fi
there=$(du -sk "$data" | cut -f 1)
if [ "$there" -gt "$needed" ]; then needed=$there; fi
free=$(df -Pk "$data" | awk 'NR == 2 { print $4 }')
if [ "$free" -le "$needed" ]; then
    refuse "not enough disk space to keep $data beside a new base backup: $((needed / 1024)) MiB needed, $((free / 1024)) MiB free. $overwrite"
fi
if [ ! -e "$data/standby.signal" ] && is_in_use; then
    refuse "the server in $data is no longer a standby and may be the leader"
fi
fresh=$data.fresh
# By the account itself, which owns the directory above: a link of that name would have root give anything away.
runuser -u "$(stat -c %U -- "$data")" -- mkdir -p -m 700 -- "$fresh"

trap '' HUP INT TERM PIPE
trap 'rmdir "$fresh" 2>/dev/null || true; systemctl start "$unit"' EXIT
systemctl stop "$unit"
tries=0
while is_in_use; do
    tries=$((tries + 1))
    if [ "$tries" -gt 600 ]; then refuse "process $name is still using $data 10 minutes after $unit was stopped"; fi
    sleep 1
done
kept=$data.before-copy-$(date -u +%Y%m%d-%H%M%S)
mv "$data" "$kept"
mv "$fresh" "$data"
echo "the old data directory is kept as $kept"
