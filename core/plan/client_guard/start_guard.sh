# shellcheck shell=sh
# UNIT SECONDS ARGUMENT…: the start of each script that runs a guard. Defines start_guard.
#
# A guard is a transient systemd unit that changes the load balancer, and undoes the change when it stops for any reason. Its directory in /run has
# its script and arguments, its `report`, and the flags `started`, `released` and `ended`.
. core/tools/scripts/find_sshd.sh
unit=$1 seconds=$2 dir=/run/$1
shift 2

# The process that holds this run's host lock exits when the run ends, also if the connection stays open.
owner=$connection
for record in /run/howdah/run.holder /run/howdah/lock.*/run.holder; do
    [ -f "$record" ] || continue
    { read -r _ && read -r keeper && read -r their_sshd; } <"$record" || continue
    [ "$their_sshd" != "$connection" ] || owner=$keeper
done

# SCRIPT ARGUMENT…: returns when the guard has made its change or has declined to, and prints its report.
start_guard() {
    # The unit's name is fixed, so a guard of an earlier attempt undoes its own change now, and cannot undo this one later.
    systemctl stop "$unit" 2>/dev/null || :
    umask 077
    mkdir -p "$dir"
    rm -f "$dir"/*
    printf '%s\n' "$1" >"$dir/guard"
    shift
    printf '%s\n' "$owner" "$@" >"$dir/arguments"
    : >"$dir/report"
    systemd-run --quiet --collect --unit "$unit" -p "RuntimeMaxSec=$seconds" -p TimeoutStopSec=100 \
        -p "ExecStopPost=/bin/sh -eu $dir/guard $dir undo" /bin/sh -eu "$dir/guard" "$dir" run
    until [ -e "$dir/started" ] || [ -e "$dir/ended" ]; do sleep 0.03; done
    [ -e "$dir/started" ] || { journalctl -u "$unit" -n 5 --no-pager -o cat >&2; exit 1; }
    cat "$dir/started"
}
