# shellcheck shell=sh
# MOUNT-POINT TYPE OLD-UUID NEW-UUID UNIT…: copies the mounted file system to the new one, and mounts that instead. The units are stopped
# meanwhile, and started again however this ends. One that was stopped already stays so.
#
# The change of /etc/fstab is the commit. Until then, a reboot mounts the old file system, and the next run copies it from the start.
. core/resource/scripts/finish_xfs.sh
mount_point=$1 type=$2 old=$3 uuid=$4
shift 4
for unit; do
    shift
    [ "$(systemctl is-active -- "$unit")" = inactive ] || set -- "$@" "$unit"
done
device=$(findfs "UUID=$uuid")

is_mounted() { [ "$(readlink -f -- "$(findmnt -n -o SOURCE -M "$mount_point")")" = "$(readlink -f -- "$1")" ]; }
is_committed() { grep -qiE "^UUID=${uuid}[[:space:]]" /etc/fstab; }
mount_new() {
    ! is_mounted "$device" || return 0
    # It is read-only, so a process that still has a directory open does no harm.
    ! mountpoint -q -- "$mount_point" || umount -l -- "$mount_point"
    systemctl daemon-reload
    mount -- "$mount_point"
}
finish() {
    if is_committed; then mount_new; else mount -o remount,rw -- "$mount_point"; fi
    [ $# -gt 0 ] || return 0
    systemctl reset-failed -- "$@" 2>/dev/null || :
    systemctl start --no-block -- "$@"
}

trap 'finish "$@"' EXIT
trap 'exit 143' HUP INT TERM
! is_mounted "$device" || exit 0
for unit; do systemctl stop -- "$unit"; done
! is_committed || exit 0
grep -qiE "^UUID=${old}[[:space:]]" /etc/fstab || { echo "/etc/fstab has no entry for UUID $old" >&2 && exit 1; }

# A job of a timer, such as the metrics collector, ends by itself.
tries=0
until mount -o remount,ro -- "$mount_point"; do
    tries=$((tries + 1))
    [ "$tries" -lt 30 ] || { echo "howdah-error mount-busy $mount_point" >&2 && exit 1; }
    sleep 1
done

finish_xfs
staging=/run/howdah/move-$uuid
mkdir -p -- "$staging"
# In a namespace of its own, so that no mount is left behind.
# shellcheck disable=SC2016 # of the inner shell
unshare --mount sh -euc '
    mount -t "$1" -- "$2" "$3"
    find "$3" -xdev -mindepth 1 -delete
    cp -a -x -- "$4/." "$3"
    sync -f -- "$3"
    umount -- "$3"' sh "$type" "$device" "$staging" "$mount_point"
rmdir -- "$staging"

cp -a /etc/fstab /etc/fstab.howdah-new
sed "s/^UUID=$old\([[:space:]]\)/UUID=$uuid\1/I" /etc/fstab >/etc/fstab.howdah-new
sync /etc/fstab.howdah-new
mv -f /etc/fstab.howdah-new /etc/fstab
sync /etc
