# shellcheck shell=sh
# UNIT: stops the server on a copy. systemd has already forgotten a unit that has reached its time limit.
systemctl stop "$1" 2>/dev/null || ! systemctl -q is-active "$1"
