# shellcheck shell=sh
# shellcheck disable=SC2154
# Repeats an interrupted mkfs.xfs. The script that includes this one sets type, device and uuid.
#
# mkfs.xfs writes the superblock first, UUID and all, and says in its byte 126 that it is still at work. One that was cut there looks like
# ours, and no kernel mounts it. While it is still running, another is refused the device.
finish_xfs() {
    [ "$type" = xfs ] && [ "$(od -An -tu1 -j126 -N1 -- "$device" | tr -d ' ')" = 1 ] || return 0
    mkfs.xfs -q -f -m "uuid=$uuid" -- "$device"
}
