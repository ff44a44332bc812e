# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # shared with the scenarios
# The clusters of the scenarios `outages` and `chaos`, and the means to cause, observe and end a fault.
# shellcheck source-path=SCRIPTDIR source=full-cluster.sh
source "$(dirname "${BASH_SOURCE[0]}")/full-cluster.sh"

alert_kinds() { { ctl status -o json 2>/dev/null || true; } | json '"\n".join([a["kind"] + " " + (a["host"] or "") for a in j["alerts"]] + ["healthy"] * j["healthy"])'; }
writes_resume() { await "${1:-120}" "writes resume" has_written_since "$EPOCHREALTIME"; }
# KIND HOST
has_alert() { alert_kinds | tee "$work/alerts" && grep -qx "$1 $2" "$work/alerts"; }
is_unhealthy_with() { has_alert "$@" && lacks -x healthy -- cat "$work/alerts"; }
leader_has_not_changed() { [[ $(leader) == "$primary" ]] || die "$primary is no longer the leader"; }
# SECONDS: lets a fault last that long, and requires a write afterwards.
outlast() { await $(($1 + 90)) "writes continue after $1 s" has_written_since "$EPOCHREALTIME + $1"; }
advance_slots() { sql "select pg_replication_slot_advance(slot_name, pg_current_wal_lsn()) from pg_replication_slots where slot_type = 'logical'; checkpoint"; }
holder() { holders_of "$virtual_ip" lb1 lb2; }
# A replica's copy of a slot is usable only when the slot no longer needs WAL from before that replica was built.
has_usable_slots() { advance_slots && alert_kinds >"$work/alerts" && lacks '^slot-lost ' -- cat "$work/alerts"; }

# Deploys the cluster that $kind names; with $reuse, on the hosts of the last run. Sets endpoint and wal_disk.
prepare_outage_cluster() {
    if [[ $kind == full ]]; then
        [[ -n $reuse ]] || prepare_full_cluster
        use_full_cluster
        endpoint=("$virtual_ip" 6432) wal_disk=/data2
    else
        if [[ -z $reuse ]]; then
            "$lab" down >/dev/null 2>&1 || true
            if [[ $kind == named ]]; then
                export HOWDAH_LAB_SHARED=$work/small-repository
                mkdir -p "$HOWDAH_LAB_SHARED"
                mount -t tmpfs -o size=256M,mode=1777 repository "$HOWDAH_LAB_SHARED"
            fi
            lab_up pg1:13-stack,pg2:13-stack,pg3:13-stack,lb1:13-stack,app1:13-stack --disk "$([[ $kind == ext4 ]] && echo 4G,4G || echo 4G)"
            [[ $kind != named ]] || umount "$HOWDAH_LAB_SHARED" # the hosts keep it
        fi
        cluster=plain
        local options=()
        [[ $kind != ext4 ]] || options=(--filesystem ext4)
        [[ $kind != asynchronous ]] || options=(--asynchronous)
        project "$cluster" --extensions '' "${options[@]}"
        edit "p['postgres']['parameters']['wal_level'] = 'logical'
p['postgres']['slots'] = [{'name': 'feed', 'database': 'app', 'plugin': 'test_decoding'}]"
        [[ $kind != named ]] || edit "p['backup'] = {'type': 'posix', 'path': '/shared/backups'}
for host in p['hosts'][:3]: host.update(cluster_address=host['name'], roles=['postgres'])
p['hosts'][3]['roles'].append('etcd') # etcd requires an IP address"
        endpoint=("$(address lb1)" 5000) wal_disk=/data1
        [[ $kind != ext4 ]] || { wal_disk=/data2 && edit "p['postgres']['wal_parent'] = '/data2'"; }
    fi
    deploy first
    primary=$(leader)
    await 120 "every member can use the logical slots" has_usable_slots
}

# Commands that end the current fault. A frozen file system would otherwise outlast the lab.
undo=()
run_undo() {
    local command
    for command in "${undo[@]}"; do eval "$command" >/dev/null 2>&1 || true; done
    undo=()
}
end_fault() {
    "$lab" heal --all >/dev/null 2>&1
    run_undo
}
trap end_fault EXIT

cut_off() { "$lab" cut "$@" 2>/dev/null; }
# HOST MOUNT-POINT
freeze() {
    undo+=("as_root $1 fsfreeze -u $2")
    as_root "$1" fsfreeze -f "$2"
}
# HOST ARGUMENT-OF-SYSTEMCTL…
suspend_unit() {
    undo+=("as_root $1 systemctl kill --signal=CONT ${*:2}")
    as_root "$1" systemctl kill --signal=STOP "${@:2}"
}
postmaster_of() { as_root "$1" head -n 1 "/var/run/postgresql/.s.PGSQL.5432.lock"; }
# HOST PID
suspend_process() {
    undo+=("as_root $1 kill -CONT $2")
    as_root "$1" kill -STOP "$2"
}
patronictl_on() { as_root "$1" timeout 60 patronictl -c "/etc/patroni_$cluster.yml" "${@:2}" >/dev/null; }
# HOST MATCH: drops the incoming packets that match, in nft's syntax
drop_packets() {
    undo+=("as_root $1 nft delete table ip fault")
    as_root "$1" nft "add table ip fault; add chain ip fault in { type filter hook input priority -10; }; add rule ip fault in $2 drop"
}
# TABLE MATCH: the same on the lab's bridge, for hosts without nft
drop_on_bridge() {
    undo+=("nft delete table bridge howdah_$1")
    nft -f - <<<"table bridge howdah_$1 { chain drops { type filter hook prerouting priority 0
        $2 drop; }; }"
}
# The limit of two fences in an hour would otherwise make one case depend on another.
forget_fences() {
    local member tls=/etc/howdah/$cluster
    for member in "${members[@]}"; do as_root "$member" sh -c "systemctl stop member_check_$cluster && rm -f /run/member_check_$cluster/state.json"; done
    as_root pg1 etcdctl --endpoints "https://$(address pg1):2379" --cacert "$tls/ca.pem" --cert "$tls/etcd.pem" --key "$tls/etcd.key" del --prefix "/howdah/$cluster/member-check/" >/dev/null
    for member in "${members[@]}"; do as_root "$member" systemctl start "member_check_$cluster"; done
}
