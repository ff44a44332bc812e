# shellcheck shell=sh
# DATA UNIT KIB: renames the data directory with its WAL and tablespace directories, so that Patroni reinitializes the member. KIB is the least free space that this requires.
#
# A server that is stopped archives what it has written first, and may outlive its Patroni with that. Who only reads there, such as a person's
# shell, does not mind another name. The empty directory is for pgBackRest, which makes none. Whoever started this may be gone by the end.
. core/tools/scripts/data_layout.sh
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
for link in $(data_links "$data"); do
    obstacle=$(part_obstacle "$data" "$link")
    [ -z "$obstacle" ] || refuse "cannot keep $data, because $(data_part "$data" "$link") cannot be renamed ($obstacle). $overwrite"
done
# Each filesystem needs as much as the member has on it. KIB says nothing about how the data is distributed among them.
directories=$(printf '%s\n' "$real" && data_parts "$data")
sizes=$(printf '%s\n' "$directories" | while IFS= read -r directory; do
    echo "$(stat -c %d "$directory") $(du -sk "$directory" | cut -f 1)"
done)
[ "$(echo "$sizes" | cut -d ' ' -f 1 | sort -u | wc -l)" -eq 1 ] || needed=0
while IFS= read -r directory; do
    there=$(echo "$sizes" | awk -v device="$(stat -c %d "$directory")" -v least="$needed" \
        '$1 == device { sum += $2 } END { printf "%.0f", (sum > least ? sum : least) }')
    free=$(df -Pk "$directory" | awk 'NR == 2 { print $4 }')
    [ "$free" -gt "$there" ] ||
        refuse "not enough disk space to keep $directory beside a new base backup: $((there / 1024)) MiB needed, $((free / 1024)) MiB free. $overwrite"
done <<DIRECTORIES
$directories
DIRECTORIES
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
if [ -L "$data/pg_wal" ]; then record_wal_link "$real"; else rm -f "$real.wal-link"; fi
kept=$data.before-copy-$(date -u +%Y%m%d-%H%M%S)
[ ! -e "$kept" ] || refuse "$kept already exists"
move_data_aside "$data" "${kept#"$data"}"
rename_in_parent "$fresh" "$data"
echo "the old data directory is kept as $kept"
