# shellcheck shell=bash
# shellcheck disable=SC2154 # set by outages
# The cases of the scenario `outages` in which Howdah must report what has happened.

in_recovery() { superuser "$1" app 'select pg_is_in_recovery()'; }

# The old leader of a paused cluster does not demote itself.
case_second-primary() {
    local new
    new=$(a_replica)
    run pause --yes
    undo+=("ctl resume --confirm $cluster")
    cut_off "$primary"
    allow_asynchronous_loss
    has_no_leader() { [[ -z $(leader) ]]; }
    await 120 "the leader lock expires" has_no_leader
    run failover "$new" --confirm "$cluster"
    "$lab" heal --all >/dev/null 2>&1
    superuser "$primary" app 'create table only_here ()'
    await 60 "status reports the second primary" is_unhealthy_with second-writer "$primary"
    refuses "resume without the typed name" 2 confirm ctl resume --yes
    [[ $(in_recovery "$primary") == f ]] || die "$primary was demoted"

    run stop "$primary" patroni --yes
    ! in_recovery "$primary" 2>/dev/null || die "PostgreSQL still runs on $primary"
    run resume --yes
    run start "$primary" patroni --yes
    writes_resume
}

# The procedure is that of the alert.
case_data-disk-fails() {
    forget_fences
    as_root "$primary" xfs_io -x -c shutdown /data1
    allow_asynchronous_loss
    writes_resume
    await 90 "status reports the failed disk" is_unhealthy_with disk-failed "$primary"
    check_reports "$primary" 'j["faults"][0]["detail"] == "/data1" and not j["primary"]' || die "the report does not name the mount point"
    run stop "$primary" patroni --yes
    as_root "$primary" umount /data1
    run start "$primary" patroni --yes
}

# Another user, whose computer has no event history.
as_colleague() { XDG_DATA_HOME=$work/colleague "$@"; }
# PYTHON: a condition on the JSON of status, and its exit code in `code`
status_is() {
    local code=0
    ctl status -o json >"$work/status.json" || code=$?
    json "(lambda code: $1)($code) or sys.exit(str([$code, j['alerts'], j['unacknowledged_losses']]))" <"$work/status.json"
}
status_has_loss() { status_is "code == 1 and not j['healthy'] and [a['kind'] for a in j['alerts'] if a['level'] == 'problem'] == ['commits-lost']"; }
# MEMBER VALUE
loss_metric_is() { as_root "$1" grep "^howdah_member_commits_lost{.*} $2\$" "/run/member_check_$cluster/metrics.prom"; }

case_lost-commits() {
    local old=$primary others insert='insert into doomed values (1) returning txid_current();' lost
    mapfile -t others < <(printf '%s\n' "${members[@]}" | grep -vx "$primary")
    edit "p.setdefault('patroni', {})['synchronous_mode'] = 'off'"
    deploy asynchronous
    sql "drop table if exists doomed; create table doomed (n int); $insert" >/dev/null
    for member in "${others[@]}"; do await 30 "$member has the first row" superuser "$member" app 'select 1 / count(*) from doomed'; done
    cut_off "$primary" "${others[@]}" s3 lb1
    allow_asynchronous_loss
    lost=$(sql "$(for _ in $(seq 100); do echo "$insert"; done)" | paste -sd ,)
    "$lab" kill "$primary" 2>/dev/null
    writes_resume
    await 30 "the loss is unknown" last_loss_is "loss['unknown_because'] == 'no-report'"
    "$lab" heal --all >/dev/null 2>&1
    "$lab" start "$old" >/dev/null 2>&1
    await 180 "the report has the 100 lost transactions" last_loss_is "[t['xid'] for t in loss['transactions'] if t['tables'] == ['app: public.doomed']] == [$lost]"
    primary=$(leader)
    [[ $(sql 'select count(*) from doomed') == 1 ]] || die "a reported transaction has survived"
    ctl history | tail -n 2

    await 120 "the loss is the only problem" status_has_loss
    status_is "[loss['cause'] != 'unknown' and loss['lost'] >= 100 for loss in j['unacknowledged_losses']] == [True]" || die "the loss lacks its cause"
    as_colleague status_has_loss || die "a colleague does not see the loss"
    refuses "the Nagios check" 2 CRITICAL ctl status --nagios
    await 30 "the leader exports the loss" loss_metric_is "$primary" '[1-9][0-9]*'

    # The loss holds back no operation, and outlasts another change of leader.
    deploy unacknowledged
    run switchover --yes
    await 90 "a switchover has lost nothing" last_loss_is "loss['lost'] == 0 and loss['former_leader'] == '$primary'"
    await 120 "the loss is still the only problem" status_has_loss

    # A member misses the acknowledgment, and reboots. If possible, it is the one that has the report.
    local absent=$old
    [[ $(leader) != "$old" ]] || absent=$primary
    "$lab" kill "$absent" 2>/dev/null
    as_colleague run history --acknowledge
    status_is "j['unacknowledged_losses'] == [] and 'commits-lost' not in [a['kind'] for a in j['alerts']]" || die "the acknowledgment is not shared"
    "$lab" start "$absent" >/dev/null 2>&1
    await 60 "$absent has read the acknowledgment" loss_metric_is "$absent" 0
    await 180 "status exits with 0" healthy
    as_colleague await 60 "it does for the colleague too" healthy

    # Without etcd, Patroni restarts the leader as a standby at once, and rewinds it later.
    primary=$(leader)
    cut_off "$primary"
    allow_asynchronous_loss
    lost=$(sql "$insert")
    writes_resume
    "$lab" heal --all >/dev/null 2>&1
    await 180 "the report has the commit of an isolated leader" last_loss_is "$lost in [t['xid'] for t in loss['transactions']]"
    await 120 "the new loss is a new problem" status_has_loss
    run history --acknowledge
}
