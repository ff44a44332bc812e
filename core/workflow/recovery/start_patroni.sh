# shellcheck shell=sh
# UNIT: enables and starts Patroni.
systemctl reset-failed "$1" 2>/dev/null || :
systemctl -q enable "$1"
systemctl start "$1"
