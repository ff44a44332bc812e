# shellcheck shell=sh
# UNIT: mounts the filesystems that the unit requires, and starts it.
#
# systemd would wait for a missing disk for as long as at boot, and then report only that "a dependency job" failed.
set -f
for needed in $(systemctl show -p Requires --value "$1"); do
    case $needed in *.mount) ;; *) continue ;; esac
    systemctl is-active -q -- "$needed" || timeout 30 systemctl start -- "$needed" 2>/dev/null || {
        where=$(systemctl show -p Where --value -- "$needed")
        echo "could not mount $where from $(systemctl show -p What --value -- "$needed"). Attach the disk if it is missing, and run: sudo mount $where" >&2
        exit 1
    }
done
systemctl start "$1"
