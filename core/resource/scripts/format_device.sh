# shellcheck shell=sh
# DEVICE TYPE UUID EXPECTED OLD-UUID SERIAL: formats the device. EXPECTED is "blank", or the signature that may be wiped.
#
# The facts may be minutes old when this runs, so the device is looked at once more, by the tool that finds most.
# Each look stands alone: in a pipe, a tool that fails would pass for one that finds nothing. wipefs itself takes a read
# error for "nothing found", so the device is read before.
. core/resource/scripts/finish_xfs.sh
type=$2 uuid=$3 expected=$4 old=$5 serial=$6
# A link that udev derives from the signature disappears with it.
device=$(readlink -f -- "$1")
if [ -n "$serial" ]; then
    now=$(lsblk -n -d -o SERIAL -- "$device")
    if [ "$(printf '%s' "$now" | tr -d '[:space:]')" != "$(printf '%s' "$serial" | tr -d '[:space:]')" ]; then
        echo "$1 is not the planned device: its serial number is not $serial; nothing was changed" >&2
        exit 1
    fi
fi
mounted=$(lsblk -n -o MOUNTPOINT -- "$device")
if [ -n "$(printf '%s' "$mounted" | tr -d '[:space:]')" ]; then
    echo "$device is mounted; nothing was changed" >&2
    exit 1
fi
head -c 1048576 -- "$device" >/dev/null
found=$(wipefs --noheadings -O TYPE -- "$device")
found=$(printf '%s' "$found" | tr '\n' ' ' | sed 's/ *$//')
if [ "$found" = "$type" ]; then
    identity=$(wipefs --noheadings -O UUID -- "$device")
    # Nothing else has this UUID: it was made by this very command, and the connection was lost before that could be told.
    if [ "$(printf '%s' "$identity" | tr -d '[:space:]')" = "$uuid" ]; then
        finish_xfs
        exit
    fi
fi
case "$expected:$found" in
    *:) ;; # blank; or wiped before, and cut then
    *)
        case " $found " in
            *" $expected "*) ;;
            *) echo "$device has an unexpected signature: $found; nothing was changed" >&2; exit 1 ;;
        esac
        # A reboot may have given the name to another device, and that one may carry the same type.
        identity=$(wipefs --noheadings -O UUID -- "$device")
        table=$(lsblk -n -d -o PTUUID -- "$device")
        identity=$(printf '%s' "$identity $table" | tr -s '[:space:]' ' ')
        case " $identity " in
            *" $old "*) ;;
            *)
                if [ -n "$old" ]; then
                    echo "$device is not the planned device: its UUID is not $old; nothing was changed" >&2
                    exit 1
                fi ;;
        esac
        wipefs -a -q -- "$device" ;;
esac
case "$type" in
    xfs) mkfs.xfs -q -m "uuid=$uuid" -- "$device" ;;
    ext4) mkfs.ext4 -q -F -U "$uuid" -- "$device" ;;
esac
udevadm settle --timeout=10 2>/dev/null || true
