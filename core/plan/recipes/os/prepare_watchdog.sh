# shellcheck shell=sh
# DEVICE OWNER REQUIRED: makes the watchdog device available to OWNER. Fails only if REQUIRED is not empty.
#
# Opening the device would arm it, so the script looks for another process that has it open. The first watchdog has two names.
device=$1 owner=$2 required=$3
unusable() {
    echo "the watchdog cannot be used: $1" >&2
    [ -z "$required" ] || { echo "howdah-error watchdog-unusable $1" >&2; exit 1; }
    exit 0
}
# udev may still set the owner of a new device.
[ -e "$device" ] || { modprobe softdog && udevadm settle --timeout=10; } || :
[ -e "$device" ] || unusable "$device does not exist, and the softdog module did not create it"
holder=$(find /proc/[0-9]*/fd \( -lname "$device" -o -lname "${device}0" \) ! -user "$owner" -print -quit 2>/dev/null) || :
[ -z "$holder" ] || unusable "$device is in use by $(cat "${holder%/fd/*}/comm")"
chown "$owner" "$device"
