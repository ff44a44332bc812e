# shellcheck shell=sh
# DATA CLUSTER UNIT check|keep|discard: checks that there is space for a second copy of the data, or stops the member and renames its data.
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/data_layout.sh
data=$1 cluster=$2 unit=$3 mode=$4
if [ "$mode" = check ]; then
    [ -d "$data" ] || exit 0
    refuse_immovable_parts "$data"
    { readlink -f "$data" && data_parts "$data"; } | while IFS= read -r directory; do
        echo "$(df -Pk "$directory" | awk 'NR == 2 { print $6, $4 }') $(du -sk "$directory" | cut -f 1)"
    done | awk '{ free[$1] = $2; used[$1] += $3 }
        END { for (disk in used) if (used[disk] >= free[disk]) { print "howdah-error site-space " disk; exit 1 } }' >&2
    exit
fi
[ "$(systemctl show -p LoadState --value "$unit")" = not-found ] || systemctl disable --now "$unit"
[ -n "$(ls -A "$data" 2>/dev/null)" ] || exit 0
# A Patroni that was paused leaves its server running.
server=$(head -n 1 "$data/postmaster.pid" 2>/dev/null) || true
tries=0
while [ -n "$server" ] && [ "$(readlink "/proc/$server/cwd")" = "$(readlink -f "$data")" ]; do
    # shellcheck disable=SC2016 # of the inner shell
    [ "$tries" -gt 0 ] || as_postgres sh -c 'kill -INT "$0"' "$server"
    tries=$((tries + 1))
    [ "$tries" -lt 300 ] || { echo "howdah-error data-in-use $data" >&2 && exit 1; }
    sleep 1
done
suffix=.before-copy-$(date -u +%Y%m%d-%H%M%S)
# Its unarchived WAL and timeline history files belong to the diverged data, and must not reach an archive.
for work in "$(dirname "$(readlink -f "$data")")" "$(dirname "$(readlink -f "$data/pg_wal")")"; do
    [ ! -d "$work/wal_transfer_$cluster" ] || rename_in_parent "$work/wal_transfer_$cluster" "$work/wal_transfer_$cluster$suffix"
done
move_data_aside "$data" "$suffix"
if [ "$mode" = discard ]; then remove_data_copy "$data" "$suffix"; else echo "the old data directory is kept as $data$suffix"; fi
