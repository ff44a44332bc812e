# shellcheck shell=sh
# apply|undo UNIT: kills Patroni and PostgreSQL, and keeps them down. For start_temporary_change.sh.
. core/workflow/drill/scripts/patroni_watchdog.sh
unit=$2
drop_in=/run/systemd/system/$unit.d/zz-howdah-drill.conf
if [ "$1" = apply ]; then
    mkdir -p "${drop_in%/*}"
    printf '[Service]\nRestart=no\n' >"$drop_in"
    systemctl daemon-reload
    watchdog=$(patroni_watchdog "$unit")
    # This reaches the whole control group, whatever KillMode is. It can report an error for a process that has just exited.
    systemctl kill --signal=KILL "$unit" || true
    # A watchdog that was closed without the character V keeps running. The device is busy until Patroni has exited.
    tries=100
    until ! systemctl is-active --quiet "$unit" && { [ -z "$watchdog" ] || printf V >"$watchdog"; }; do
        tries=$((tries - 1))
        [ "$tries" -gt 0 ] || { echo "could not kill $unit and release its watchdog" >&2 && exit 1; }
        sleep 0.1
    done
else
    rm -f "$drop_in"
    rmdir "${drop_in%/*}" 2>/dev/null || true
    systemctl daemon-reload
    systemctl start --no-block "$unit"
fi
