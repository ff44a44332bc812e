# shellcheck shell=sh
# UNIT [DATA [if-present]]: enables and starts Patroni. With if-present, it does nothing if DATA does not exist.
. core/tools/scripts/data_layout.sh

# KEPT: whether each filesystem can hold the data a second time, with the reserve of a restore (howdah.server.space).
fits_again() {
    { echo "$1" && data_parts "$1"; } | while IFS= read -r part; do
        echo "$(du -sxk --exclude="$1/pg_wal" "$part/" | cut -f 1) $(df -k --output=size,avail,target "$part/" | tail -n 1)"
    done | awk '{ reserve = $2 / 20; if ((needed[$4] += $1) + (reserve > 4194304 ? 4194304 : reserve) > $3) exit 1 }'
}

if [ -n "${2-}" ] && [ ! -d "$2" ]; then
    [ "${3-}" != if-present ] || exit 0
    # Patroni reinitializes the member next to its kept data, and does not watch the free space.
    kept=
    for copy in "$2".before-upgrade-* "$2".before-rollback-* "$2".before-restore-*; do [ ! -d "$copy" ] || kept=$copy; done
    [ -z "$kept" ] || fits_again "$kept" || layout_error "howdah-error reinitialize-space $kept"
fi
systemctl reset-failed "$1" 2>/dev/null || :
systemctl -q enable "$1"
systemctl start "$1"
