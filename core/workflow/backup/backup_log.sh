# shellcheck shell=sh
# UNIT: prints the end of the backup service's log.
#
# Only this run: an earlier one may have failed for another reason.
run=$(systemctl show -p InvocationID --value "$1")
journalctl -n 20 --no-pager -o cat _SYSTEMD_INVOCATION_ID="$run" + INVOCATION_ID="$run"
