# shellcheck shell=sh
# NAME SECONDS START WORD…: applies a change that undoes itself, at the time START if that is still to come.
# Stdin is a script, which is called with "apply" or "undo" and the words.
#
# Both calls belong to a transient unit, so systemd holds the undo before the change begins. It runs the undo after SECONDS, when the unit is
# stopped, or if the change fails. The script's file exists until the undo has succeeded, and a reboot removes it.
name=$1 seconds=$2 start=$3 file=/run/$1.sh
shift 3
! systemctl -q is-active "$name" || exit 0 # the engine has repeated this command
umask 077
# shellcheck disable=SC2016 # expanded by the script
{
    printf 'set -- "$1" %s\n' "$*"
    cat
    echo '[ "$1" = apply ] || rm -f "$0"'
} >"$file"
since=$(date +%s)
set --
if [ "$start" -gt $((since + 2)) ]; then
    systemctl stop "$name.timer" 2>/dev/null || :
    set -- --on-calendar="@$start" --timer-property=AccuracySec=1s
fi
systemd-run --quiet --collect --unit="$name" --description='Howdah: temporary change' "$@" --property=TimeoutSec=90 \
    --property="ExecStartPre=/bin/sh -eu $file apply" --property="ExecStopPost=/bin/sh -eu $file undo" sleep "$seconds" || {
    journalctl -q -u "$name" --since "@$since" -n 8 -o cat >&2
    exit 1
}
