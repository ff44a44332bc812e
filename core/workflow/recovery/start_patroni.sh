# shellcheck shell=sh
# UNIT [DATA]: enables and starts Patroni, unless DATA is given and does not exist.
[ -d "${2-/}" ] || exit 0
systemctl reset-failed "$1" 2>/dev/null || :
systemctl -q enable "$1"
systemctl start "$1"
