# shellcheck shell=sh
# UNIT DATA ROLE WATCHDOG: disables and stops Patroni, and shuts PostgreSQL down. Unless ROLE is "leader", refuses a primary.
. core/resource/scripts/stop_units.sh
. core/tools/scripts/as_postgres.sh
unit=$1 data=$2 role=$3 watchdog=$4
# After a power failure, the file may name another process.
server_runs() {
    pid=$(head -n 1 "$data/postmaster.pid" 2>/dev/null) && [ "$(readlink "/proc/$pid/cwd")" = "$(readlink -f "$data")" ]
}
if [ "$role" != leader ] && server_runs && [ ! -e "$data/standby.signal" ]; then
    echo "PostgreSQL in $data is now a primary and was not stopped. Run the command again to plan for the current leader" >&2
    exit 1
fi
stop_units "$unit"

# A Patroni that systemd had to kill leaves the watchdog armed. The device cannot be opened while another program uses it.
if [ -c "$watchdog" ] && [ "$(stat -c %U "$watchdog")" = postgres ] && grep -qsx active /sys/class/watchdog/watchdog0/state; then
    (printf V >"$watchdog") 2>/dev/null || :
fi

# A paused Patroni leaves the server running. SIGINT requests a fast shutdown, which still archives the last WAL segment.
# shellcheck disable=SC2016 # of the inner shell
if server_runs; then as_postgres sh -c 'kill -INT "$0"' "$pid" || :; fi
tries=0
while server_runs; do
    tries=$((tries + 1))
    if [ "$tries" -gt 2400 ]; then
        echo "PostgreSQL in $data did not shut down within 20 minutes. See its log, then run the command again" >&2
        exit 1
    fi
    sleep 0.5
done
