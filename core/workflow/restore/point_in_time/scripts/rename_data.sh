# shellcheck shell=sh
# DATA KEPT UNIT: disables Patroni, and renames DATA to KEPT.
. core/tools/scripts/data_layout.sh
. core/workflow/restore/point_in_time/scripts/await_shutdown.sh
systemctl -q disable "$3"
sync -f /etc/systemd/system # on another filesystem than the data: a power cut must not keep only the rename
[ ! -d "$data" ] || remove_data_copy "$data" .restoring # a leftover would hide KEPT from recover
if [ -L "$data/pg_wal" ]; then # where replica-layout looks for it, if the member has to be reinitialized
    ln -sfnT "$(data_part "$data" pg_wal)" "$data.wal-link"
    chown -h --reference="$data" "$data.wal-link"
fi
move_data_aside "$data" "${kept#"$data"}"
