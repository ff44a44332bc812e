# shellcheck shell=sh
# Prints what may explain a failed update of this host.
journalctl -n 60 --no-pager -o cat
[ "$(systemctl is-system-running)" != stopping ] || echo 'howdah-error host-restarting'
