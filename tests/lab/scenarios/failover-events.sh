# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # shared with the scenario and the benchmark
# What a client sees of an event, for the scenario `default-failover` and for tests/bench/availability.
# shellcheck source-path=SCRIPTDIR source=faults.sh
source "$(dirname "${BASH_SOURCE[0]}")/faults.sh"
# shellcheck source-path=SCRIPTDIR source=pgbench.sh
source "$root/tests/lab/scenarios/pgbench.sh"

ledger_sessions=4 pgbench_host=app1
# The benchmark sets $plain for a cluster that is left to Patroni. Writes need not return there.
plain='' recovery_limit=120

# 13|12: deploys a cluster with the defaults. Sets $standbys to what pg_stat_replication must show.
prepare_default_cluster() {
    "$lab" down >/dev/null 2>&1 || true
    lab_up "$(printf "%s:$1-stack," "${members[@]}")lb1:13-stack,app1:13-stack"
    cluster=defaults standbys='quorum quorum'
    [[ $1 != 12 ]] || standbys='async sync'
    rm -f "$work/$cluster".*
    project "$cluster" --extensions ''
    deploy first
}

# PYTHON: a condition on the status j
status_has() { { ctl status -o json || true; } | json "($1) or sys.exit(str(j['alerts']))"; }
is_standby() { [[ $(superuser "$1" app 'select pg_is_in_recovery()') == t ]]; }
# Sets primary and replicas. If only one replica is synchronous, it is the second.
has_standbys() {
    local member
    for member in "${members[@]}"; do is_standby "$member" || primary=$member; done
    sql 'select txid_current()' || return # a rewound member waits for the next write
    sql "select sync_state, application_name from pg_stat_replication where state = 'streaming' order by 1, 2" | tee "$work/standbys"
    mapfile -t replicas < <(cut -d '|' -f 2 "$work/standbys")
    [[ $(cut -d '|' -f 1 "$work/standbys" | xargs) == "$standbys" ]]
}
# Patroni records a synchronous standby only after PostgreSQL uses it.
is_ready() {
    has_standbys || return
    [[ -n $plain ]] || { healthy_after_losses && json "(sum(m['role'] in ('sync standby', 'quorum standby') for m in j['members']) ==
        sum(state != 'async' for state in '$standbys'.split())) or sys.exit(str(j['members']))" <"$work/status.json"; }
}
await_ready() { await 300 "the cluster is healthy, with the standbys $standbys" is_ready; }

etcd_leader() { { ctl status -o json 2>/dev/null || true; } | json 'next(m["host"] for m in j["etcd"]["members"] if m["leads"])'; }
etcd_leads_elsewhere() { local host && host=$(etcd_leader) && [[ $host != "$primary" ]]; }
# An election in etcd restarts the leader's lease.
await_etcd_leader() { [[ -n $plain ]] || await 120 "etcd's leader is not on $primary" etcd_leads_elsewhere; }

# AWK-CONDITION
has_written_hundreds() { [[ $(ledger_rows "$1" | wc -l) -ge 200 ]]; }
# [AWK-CONDITION]: only the rows that meet it count.
writes_return() {
    local condition="sent > $EPOCHREALTIME && ${1:-1}"
    if [[ -z $plain ]]; then
        await "$recovery_limit" "writes return" has_written_hundreds "$condition"
    else
        (await "$recovery_limit" "writes return" has_written_hundreds "$condition") >/dev/null || has_recovered=''
    fi
}
new_leader_writes() { writes_return "timeline > \"$first_timeline\""; }
timeline_has_not_changed() {
    lacks . -- ledger_rows "timeline != \"$first_timeline\"" || die "the timeline has changed"
    leader_has_not_changed
}
longest_gap() { ledger_rows 1 | sort -k 3,3n | awk 'NR > 1 && $3 - last > most { most = $3 - last } { last = $3 } END { printf "%.1f", most }'; }
# SETTING: of Patroni's dynamic configuration, as Python prints it
patroni_setting() { as_root "$primary" pc show-config "$cluster" | as_root "$primary" python3 -c 'import sys, yaml; print(yaml.safe_load(sys.stdin).get(sys.argv[1]))' "$1"; }
power_off() {
    undo+=("$lab start $1")
    "$lab" kill "$1" 2>/dev/null
}

# EVENT: runs it under the writer, on a cluster that is ready, and leaves it so. Sets acknowledged, lost, and gap, which is empty if
# writes did not return.
measure_event() {
    say "--- $1 (leader $primary)"
    start_ledger "$(address lb1)" 5000
    await 60 "hundreds of rows are acknowledged" has_written_hundreds 1
    first_timeline=T$(ledger_rows 1 | awk 'END { print $6 }') has_recovered=yes gap=''
    "event_$1"
    as_root app1 systemctl stop ledger
    [[ -z $has_recovered ]] || gap=$(longest_gap)
    end_fault
    await_ready
    ledger_rows 1 | cut -d ' ' -f 1 | sort >"$work/acknowledged"
    sql 'select n from ledger' | sort >"$work/present"
    acknowledged=$(wc -l <"$work/acknowledged") lost=$(comm -23 "$work/acknowledged" "$work/present" | wc -l)
}

# If the leader still reached the repository, the replicas would get its last WAL from there.
event_cut-off() {
    await_etcd_leader
    cut_off "$primary" "${replicas[@]}" s3
    new_leader_writes
}
event_power-cut() {
    await_etcd_leader
    power_off "$primary"
    new_leader_writes
}
event_reboot() {
    undo+=("$lab wait $primary")
    as_root "$primary" systemctl reboot || true # the shutdown can end this command
    new_leader_writes
}
event_switchover() {
    if [[ -n $plain ]]; then patronictl_on "$primary" switchover --candidate "${replicas[0]}" --force; else run switchover --yes; fi
    new_leader_writes
}
event_postmaster-killed() {
    local timeout
    timeout=$(patroni_setting primary_start_timeout)
    as_root "$primary" kill -KILL "$(postmaster_of "$primary")"
    if [[ $timeout == 0 ]]; then new_leader_writes; else writes_return; fi
}
# A recent fence would prevent this one.
allow_fence() { [[ -n $plain ]] || forget_fences; }
event_postmaster-hangs() {
    allow_fence
    suspend_process "$primary" "$(postmaster_of "$primary")"
    new_leader_writes
}
event_disk-hangs() {
    allow_fence
    freeze "$primary" /data1
    new_leader_writes
}
# The replica whose host has etcd's leader, if there is one. The writer outlasts the leader's lease.
event_replica-power-cut() {
    local victim ttl
    await_etcd_leader
    victim=$(etcd_leader) ttl=$(patroni_setting ttl)
    [[ $victim != "$primary" ]] || victim=${replicas[0]}
    power_off "$victim"
    outlast $((ttl + 10))
    timeline_has_not_changed
}
