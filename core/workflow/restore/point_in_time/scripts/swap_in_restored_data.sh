# shellcheck shell=sh
# DATA KEPT UNIT RESTORED: disables Patroni, renames DATA to KEPT, and RESTORED to DATA.
. core/tools/scripts/data_layout.sh
. core/workflow/restore/point_in_time/scripts/await_shutdown.sh
copy=$4
if [ "$copy" = "$data.restoring" ]; then # in place, nothing is kept
    is_swapped() { [ -d "$data" ] && [ ! -e "$data/standby.signal" ]; }
else
    is_swapped() { [ -d "$data" ] && [ -d "$kept" ]; }
    [ ! -d "$data" ] || remove_data_copy "$data" .restoring # a leftover would hide KEPT from recover
fi
if [ ! -d "$copy" ] && ! is_swapped; then
    echo "the restored data directory $copy no longer exists" >&2
    exit 1
fi
systemctl -q disable "$3"
sync -f /etc/systemd/system
if [ -d "$copy" ]; then
    revert_partial_move "$data"
    refuse_shared_parts "$data" "${copy#"$data"}"
    move_data_aside "$data" "${kept#"$data"}"
fi
move_data_in "$data" "${copy#"$data"}"
