# shellcheck shell=bash
# shellcheck disable=SC2154 # set by common.sh
# Three members, two of which are load balancers with a pooler. Source it after common.sh.
# shellcheck source-path=SCRIPTDIR source=pgbench.sh
source "$root/tests/lab/scenarios/pgbench.sh"
pgbench_host=pg1

# deploy_pooled CLUSTER: sets $balancers to their addresses
deploy_pooled() {
    project "$1" --lb pg2,pg3 --extensions '' --no-disks --no-backup
    edit 'p["pooler"] = {"enabled": True, "mode": "transaction"}'
    deploy "$1"
    balancers=$(address pg2),$(address pg3)
    pgbench_init "$(address pg2)" 5000
}

start_clients() {
    await 120 "the cluster is healthy" healthy
    pgbench_start_writers "$balancers" 6432
    pgbench_start readers "$balancers" 6433 -S -c 20 -j 20 -M prepared -R 20
}
stop_clients() {
    pgbench_stop readers
    pgbench_stop_writers
}

# operate NAME COMMAND…: the output goes to $work/NAME.out
operate() {
    local name=$1
    shift
    ctl "$@" --yes >"$work/$name.out" 2>&1 || { tail -n 60 "$work/$name.out" && die "$name"; }
    ok "$name: $(grep -o 'the .* pooler was paused for [0-9.]* s' "$work/$name.out" | paste -sd,)"
}
# printed NAME TEXT
printed() { grep -qE -- "$2" "$work/$1.out" || die "$1 did not print \"$2\": $(cat "$work/$1.out")"; }

no_guard_runs() {
    local host
    for host in pg2 pg3; do
        lacks . -- as_root "$host" systemctl list-units --no-legend 'howdah-pause-*' 'howdah-drain-*' || return
    done
}
