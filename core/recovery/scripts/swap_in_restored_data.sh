# shellcheck shell=sh
# DATA KEPT UNIT RESTORED: disables Patroni, renames DATA to KEPT, and RESTORED to DATA.
. core/recovery/scripts/await_shutdown.sh
copy=$4
if [ ! -d "$copy" ] && [ ! -d "$kept" ]; then
    echo "the restored data directory $copy no longer exists" >&2
    exit 1
fi
systemctl -q disable "$3"
sync -f /etc/systemd/system
if [ -d "$copy" ]; then
    if [ -d "$data" ]; then mv "$data" "$kept"; fi
    mv "$copy" "$data"
fi
sync -f "$data"
