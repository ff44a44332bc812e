# shellcheck shell=sh
# UNITS PROGRAM SETTINGS promote planned|alone: promotes the site, and starts the backup services in UNITS. It cannot be restored until they end.
#
# pgBackRest needs the new timeline in pg_control. Nothing waits for that checkpoint, which can take minutes.
runuser -u postgres -- "$2" "$3" "$4" "$5"
systemd-run --quiet --collect -- sh -c "runuser -u postgres -- $2 $3 checkpoint; systemctl start --no-block $1"
