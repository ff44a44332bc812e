# shellcheck shell=sh
# DATA KEPT UNIT: disables Patroni, and renames DATA to KEPT.
. core/tools/scripts/data_layout.sh
. core/workflow/restore/point_in_time/scripts/await_shutdown.sh
systemctl -q disable "$3"
sync -f /etc/systemd/system # on another filesystem than the data: a power cut must not keep only the rename
[ ! -d "$data" ] || remove_data_copy "$data" .restoring # a leftover would hide KEPT from recover
record_wal_link "$data"
move_data_aside "$data" "${kept#"$data"}"
