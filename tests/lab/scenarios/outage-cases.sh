# shellcheck shell=bash
# shellcheck disable=SC2154 # set by outages
# The cases of the scenario `outages`. Each causes a fault, and checks the cluster while the fault lasts.

# HOST PYTHON: a condition on the report of its member check
check_reports() { as_root "$1" cat "/run/member_check_$cluster/state.json" | json "($2) or sys.exit(str(j))" >/dev/null; }
address_moves() { for host in lb1 lb2; do as_root "$host" journalctl -q -u "keepalived_$cluster" --since "@${started%.*}" -o cat || return; done; }
address_has_not_moved() { [[ $kind != full ]] || lacks 'Entering' -- address_moves || die "keepalived has changed its state"; }
allow_asynchronous_loss() { [[ $kind != asynchronous ]] || allow_lost "acknowledged > $EPOCHREALTIME - 5"; }

cut_power() {
    "$lab" kill "$1" 2>/dev/null
    undo+=("$lab start $1")
    allow_asynchronous_loss
}
# NUMBER: completes so many WAL segments
fill_segments() { sql "$(for _ in $(seq "$1"); do echo "select pg_logical_emit_message(false, 'filler', ''); select pg_switch_wal();"; done)" >/dev/null; }

# MEMBER…: those that are running
is_archived() {
    local member
    for member; do check_reports "$member" 'not j["backlog"]' || return; done
    [[ $(sql "select count(*) from pg_ls_archive_statusdir() where name like '%.ready'") == 0 ]]
}
# MEMBER…: the only backup is older than the fault, so this replays the WAL of the whole outage.
restore_has_every_row() {
    local last
    "$lab" heal s3 2>/dev/null
    primary=$(leader)
    last=$(ledger_rows 1 | awk 'END { print $1 }')
    fill_segments 1
    await 240 "all WAL is archived" is_archived "$@"
    run restore --latest --database app --table ledger --as restored --yes
    lacks . -- sql "select n from ledger where n <= $last except table restored" || die "the restored table lacks rows"
    ok "a restore has all $(sql 'select count(*) from restored; drop table restored') rows"
}

case_leader-power() {
    cut_power "$primary"
    writes_resume
    address_has_not_moved
}
case_leader-isolated() {
    cut_off "$primary"
    allow_asynchronous_loss
    writes_resume
}
case_switchover() { run switchover --yes && address_has_not_moved; }
case_etcd-stopped() {
    for member in "${members[@]}"; do as_root "$member" systemctl stop etcd && undo+=("as_root $member systemctl start --no-block etcd"); done
    outlast 45
}
case_etcd-hangs() {
    for member in "${members[@]}"; do suspend_unit "$member" etcd; done
    outlast 45
}
# Each member runs for one second in four.
case_etcd-is-slow() {
    for member in "${members[@]}"; do
        undo+=("as_root $member systemctl stop stutter" "as_root $member systemctl kill --signal=CONT etcd")
        as_root "$member" systemd-run -q --collect --unit stutter -p RuntimeMaxSec=200 sh -c \
            'while systemctl kill --signal=STOP etcd && sleep 3 && systemctl kill --signal=CONT etcd; do sleep 1; done'
    done
    outlast 60
    leader_has_not_changed
}

# The old leader stays down, so the new one must archive what it has received.
case_failover-without-repository() {
    local others
    mapfile -t others < <(printf '%s\n' "${members[@]}" | grep -vx "$primary")
    cut_off s3
    fill_segments 2
    outlast 6
    cut_power "$primary"
    writes_resume
    restore_has_every_row "${others[@]}"
}
# PostgreSQL does not sync archive_status. After a power failure, a complete segment may have no status file, and later ones are archived first.
case_archive-status-lost() {
    local others archiver skipped
    mapfile -t others < <(printf '%s\n' "${members[@]}" | grep -vx "$primary")
    await 60 "all WAL is archived" is_archived "$primary"
    archiver=$(superuser "$primary" app "select pid from pg_stat_activity where backend_type = 'archiver'")
    as_root "$primary" kill -STOP "$archiver"
    skipped=$(sql 'select pg_walfile_name(pg_current_wal_insert_lsn())')
    fill_segments 2
    for member in "${members[@]}"; do
        await 60 "$member has lost the status of $skipped" as_root "$member" sh -c "rm /data1/data_$cluster/pg_wal/archive_status/$skipped.*"
    done
    as_root "$primary" kill -CONT "$archiver"
    await 60 "the later WAL is archived" is_archived "$primary"
    cut_power "$primary"
    writes_resume
    restore_has_every_row "${others[@]}"
}
# PATTERN: the members look up the matching names with a server that does not answer.
hang_dns() {
    cut_off s3
    for member in "${members[@]}"; do
        undo+=("as_root $member sh -c 'cat /root/hosts >/etc/hosts; : >/etc/resolv.conf'")
        as_root "$member" sh -c "cp /etc/hosts /root/ && grep -v '$1' /root/hosts >/etc/hosts && echo nameserver $(lab_address 2) >/etc/resolv.conf"
    done
}
# The repository's name is the only one that the members resolve.
case_dns-hangs() {
    hang_dns s3.howdah.test
    run switchover --yes
    writes_resume 30
}
# Open connections and Patroni's cached addresses keep the leader in place.
case_member-names-hang() {
    hang_dns 'pg[0-9]'
    outlast 60
}
case_repository-is-full() {
    undo+=("as_root pg1 rm -f /shared/filler")
    as_root pg1 sh -c '! cat /dev/zero >/shared/filler' 2>/dev/null
    fill_segments 2
    await 180 "status reports it" has_alert archiving "$primary"
    run switchover --yes
    writes_resume 30
    end_fault
    restore_has_every_row "${members[@]}"
}
case_restart-without-repository() {
    cut_off s3
    fill_segments 2
    run restart "$primary" --yes
    writes_resume 30
}
# KIND: of an alert
blames_repository() {
    { ctl status -o json || true; } | json "any(g['component'] == 'repository' and j['alerts'][g['alerts'][0]]['kind'] == '$1'
        for g in j['alert_groups']) or sys.exit(str(j['alert_groups']))"
}
# MEMBER: becomes the only running member. It lacks WAL that only the archive has, and the repository does not respond.
strand_member() {
    local lagging=$1 other
    [[ $kind == asynchronous ]] || die "this case requires the cluster \"asynchronous\""
    other=$(printf '%s\n' "${members[@]}" | grep -vx -e "$primary" -e "$lagging")
    as_root "$lagging" systemctl stop "patroni_$cluster"
    fill_segments 1
    outlast 2
    as_root app1 systemctl kill --signal=STOP ledger
    undo+=("as_root app1 systemctl kill --signal=CONT ledger")
    fill_segments 4
    for member in "$other" "$primary"; do
        await 60 "all WAL is archived" is_archived "$primary"
        as_root "$member" systemctl stop "patroni_$cluster"
        undo+=("as_root $member systemctl start patroni_$cluster")
    done
    cut_off s3
    as_root "$lagging" systemctl start "patroni_$cluster"
    await 90 "status reports that $lagging waits for the repository" blames_repository no-leader
}
# The only member that runs is far behind, and must wait for the repository instead of losing archived commits.
case_wal-only-in-archive() {
    local lagging
    lagging=$(a_replica)
    strand_member "$lagging"
    "$lab" heal s3 2>/dev/null
    ledger_rows 1 >"$work/ledger.acknowledged"
    await 180 "$lagging has every row" members_have_ledger "$lagging"
}
# As with plain pgBackRest, a promotion by patronictl outlasts a short outage of the repository.
case_promotion-awaits-archive() {
    local lagging
    lagging=$(a_replica)
    strand_member "$lagging"
    patronictl_on "$lagging" failover --candidate "$lagging" --force
    await 60 "status reports the promotion" blames_repository promotion-stalled
    "$lab" heal s3 2>/dev/null
    ledger_rows 1 >"$work/ledger.acknowledged"
    await 180 "$lagging accepts writes" superuser "$lagging" app 'select txid_current()'
    members_have_ledger "$lagging"
}
# [by-hand]: patronictl has already started the promotion.
case_archived-wal-is-given-up() {
    local lagging
    lagging=$(a_replica)
    strand_member "$lagging"
    if [[ -n ${1:-} ]]; then
        patronictl_on "$lagging" failover --candidate "$lagging" --force
        await 60 "status reports the promotion" blames_repository promotion-stalled
    fi
    allow_lost "acknowledged > $started - 5"
    run failover --candidate "$lagging" --confirm "$cluster"
    await 30 "$lagging accepts writes without the repository" superuser "$lagging" app 'select txid_current()'
}
case_stalled-promotion-is-released() { case_archived-wal-is-given-up by-hand; }
# A timeline that only the repository knows, as after a restore that was undone.
case_timeline-not-reused() {
    local own history
    own=$((0x$(sql 'select left(pg_walfile_name(pg_current_wal_lsn()), 8)')))
    history=$(printf '%08X.history' $((own + 1)))
    as_root "$primary" runuser -u postgres -- sh -c "cd /tmp && printf '1\t0/1000100\tabandoned\n' >$history &&
        pgbackrest --stanza=$cluster --no-archive-async --log-level-console=warn archive-push /tmp/$history"
    for member in "${members[@]}"; do await 90 "$member has a copy" as_root "$member" sh -c "ls $wal_disk/wal_transfer_$cluster/history-*/$history"; done
    cut_off s3
    run switchover --yes
    writes_resume 30
    [[ -n $(ledger_rows "timeline == \"T$(printf %08X $((own + 2)))\"") ]] || die "the new timeline is not $((own + 2))"
}
# A member that was down during a switchover is promoted by hand, while the others and the repository are down.
case_timeline-never-seen() {
    local stale other used
    stale=$(a_replica) other=$(printf '%s\n' "${members[@]}" | grep -vx -e "$primary" -e "$stale")
    as_root app1 systemctl kill --signal=STOP ledger
    undo+=("as_root app1 systemctl kill --signal=CONT ledger")
    ledger_rows 1 >"$work/ledger.acknowledged"
    await 30 "$stale has every row" members_have_ledger "$stale"
    allow_asynchronous_loss
    # Each shutdown ends a segment. Beyond this limit, the promotion would wait for the repository, as in promotion-awaits-archive.
    patronictl_on "$primary" edit-config --force -s maximum_lag_on_failover=1073741824
    undo+=("patronictl_on $stale edit-config --force -s maximum_lag_on_failover=1048576")
    as_root "$stale" systemctl stop "patroni_$cluster" "member_check_$cluster"
    patronictl_on "$primary" switchover --candidate "$other" --force
    timeline_of() { superuser "$1" app 'select left(pg_walfile_name(pg_current_wal_lsn()), 8)'; }
    await 60 "$other is promoted" timeline_of "$other"
    used=$(timeline_of "$other")
    await 60 "its history file is archived" as_root "$other" test -e "/data1/data_$cluster/pg_wal/archive_status/$used.history.done"
    for member in "$primary" "$other"; do
        as_root "$member" systemctl stop "patroni_$cluster"
        undo+=("as_root $member systemctl start patroni_$cluster")
    done
    cut_off s3
    as_root "$stale" systemctl start "patroni_$cluster" "member_check_$cluster"
    is_promoted() { timeline_of "$stale" || { patronictl_on "$stale" failover --candidate "$stale" --force && false; }; }
    await 180 "$stale is promoted" is_promoted
    ((0x$(timeline_of "$stale") > 0x$used)) || die "timeline $used was used twice"
    lacks -E "^$((0x$used))\s" -- as_root "$stale" cat "/data1/data_$cluster/pg_wal/$(timeline_of "$stale").history" || die "its history includes timeline $used"
}
# Downloads and uploads make progress, but slowly.
case_repository-is-slow() {
    for member in "${members[@]}"; do drop_packets "$member" "ip saddr $(lab_address 2) limit rate over 20/second"; done
    fill_segments 2
    run switchover --yes
    writes_resume 30
    end_fault
    restore_has_every_row "${members[@]}"
}

# The fence can follow the report within seconds. hang-while-paused requires the report itself.
reports_stall() { is_unhealthy_with commits-stalled "$primary" || is_unhealthy_with member-fenced "$primary"; }
case_leader-disk-hangs() {
    forget_fences
    freeze "$primary" "$wal_disk"
    await 40 "status reports the stall" reports_stall
    writes_resume
    await 30 "status reports the fence" is_unhealthy_with member-fenced "$primary"
}
case_second-leader-hangs() {
    case_leader-disk-hangs
    primary=$(leader)
    freeze "$primary" "$wal_disk"
    await 90 "the second leader does not fence itself" check_reports "$primary" 'j["is_fence_due"] and j["obstacle"] == "recent-fence"'
}
case_all-disks-hang() {
    forget_fences
    for member in "${members[@]}"; do freeze "$member" "$wal_disk"; done
    await 90 "the leader does not fence itself" check_reports "$primary" 'j["is_fence_due"] and j["obstacle"] == "no-candidate"'
}
# The leader's storage returns last.
case_storage-stall() {
    forget_fences
    for member in "${members[@]}"; do freeze "$member" "$wal_disk"; done
    await 90 "a fence is due" check_reports "$primary" 'j["is_fence_due"]'
    for member in "${members[@]}"; do [[ $member == "$primary" ]] || as_root "$member" fsfreeze -u "$wal_disk"; done
    await 30 "the leader sees a healthy replica" check_reports "$primary" 'not j["obstacle"]'
    as_root "$primary" fsfreeze -u "$wal_disk"
    outlast 35
    check_reports "$primary" 'not j["fence"]' || die "$primary has fenced itself"
    leader_has_not_changed
}
case_hang-while-paused() {
    forget_fences
    run pause --yes
    freeze "$primary" "$wal_disk"
    undo+=("ctl resume --yes")
    await 40 "status reports the stall" is_unhealthy_with commits-stalled "$primary"
    await 90 "the leader does not fence itself" check_reports "$primary" 'j["is_fence_due"] and j["obstacle"] == "paused"'
}
case_leader-disk-fails() {
    forget_fences
    undo+=("$lab kill --keep-unsynced $primary" "$lab start $primary")
    as_root "$primary" xfs_io -x -c shutdown "$wal_disk"
    allow_asynchronous_loss
    writes_resume
}
case_postmaster-hangs() {
    forget_fences
    suspend_process "$primary" "$(as_root "$primary" head -n 1 "/data1/data_$cluster/postmaster.pid")"
    await 360 "the leader fences itself" check_reports "$primary" 'j["fence"].get("kind") == "server"'
    writes_resume
}
case_patroni-hangs() {
    suspend_unit "$primary" --kill-whom=main "patroni_$cluster"
    outlast 45
}
# Patroni then removes the recovery settings with which a promoted leader was started.
case_patroni-dies() {
    await 120 "every member can use the logical slots" has_usable_slots
    run switchover --yes
    primary=$(leader)
    local host
    await 60 "the cluster is healthy" healthy
    echo "select pg_sleep(0.2)" | as_root app1 tee /var/tmp/busy.sql >/dev/null
    pgbench_start writer "${endpoint[0]}" 5000 -c 2 -f /var/tmp/busy.sql
    pgbench_start reader "${endpoint[0]}" 5001 -c 4 -f /var/tmp/busy.sql
    for host in "${members[@]}"; do
        as_root "$host" systemctl kill --signal=KILL --kill-whom=main "patroni_$cluster"
        outlast 15
    done
    outlast 20
    pgbench_stop writer
    pgbench_stop reader
    leader_has_not_changed
}
case_member-check-stops() {
    suspend_unit "$primary" "member_check_$cluster"
    await 120 "status reports it" has_alert member-check "$primary"
    as_root "$primary" systemctl kill --signal=KILL "member_check_$cluster"
    await 60 "systemd restarts it" check_reports "$primary" "j['time'] > $EPOCHSECONDS"
    leader_has_not_changed
}
# pg_wal is on another disk.
case_data-disk-hangs() {
    forget_fences
    freeze "$primary" /data1
    await 40 "status reports the stall" reports_stall
    await 360 "the leader fences itself" check_reports "$primary" 'j["fence"].get("kind") == "disk"'
    writes_resume
}
# A suspended howdahctl keeps its host locks. The fence follows when it is killed.
case_hang-during-operation() {
    local running
    forget_fences
    "$howdahctl" restart "$project" "$(a_replica)" --secrets "$secrets" --known-hosts "$work/known_hosts" --no-input --yes >/dev/null 2>&1 &
    running=$!
    undo+=("kill -KILL $running")
    timeout 60 "$lab" exec "$primary" sh -c 'until pgrep -f "^tail -s 0.5 --pid" >/dev/null; do sleep 0.05; done' || die "the operation takes no lock"
    kill -STOP "$running"
    freeze "$primary" "$wal_disk"
    await 90 "the leader does not fence itself" check_reports "$primary" 'j["is_fence_due"] and j["obstacle"] == "operation"'
    kill -KILL "$running"
    await 90 "it fences itself when the operation has ended" check_reports "$primary" 'j["fence"].get("active")'
    writes_resume
}
case_standby-disk-hangs() {
    local standby=''
    forget_fences
    for _ in 1 2; do
        writes_resume
        standby=$(sql "select application_name from pg_stat_replication where sync_state in ('sync', 'quorum') and application_name <> '$standby' limit 1")
        freeze "$standby" "$wal_disk"
        await 60 "status reports $standby" is_unhealthy_with member-stalled "$standby"
    done
    await 60 "status reports that no standby confirms" is_unhealthy_with commits-stalled "$primary"
    check_reports "$primary" '[fault["kind"] for fault in j["faults"]] == ["standby"] and not j["fence"]' || die "the leader reports another cause"
}
case_promotion-hangs() {
    local candidate
    candidate=$(a_replica)
    suspend_process "$candidate" "$(superuser "$candidate" app "select pid from pg_stat_activity where backend_type = 'startup'")"
    patronictl_on "$primary" switchover --candidate "$candidate" --force 2>/dev/null || true
    await 90 "status reports the promotion" is_unhealthy_with promotion-stalled "$candidate"
}

case_replicas-are-slow() {
    for member in "${members[@]}"; do [[ $member == "$primary" ]] || drop_packets "$member" "tcp sport 5432 limit rate over 1 mbytes/second"; done
    fill_segments 1
    outlast 45
    leader_has_not_changed
}

case_saturation() {
    local host
    for host in "$primary" "$(holder)"; do
        undo+=("as_root $host systemctl stop saturation")
        as_root "$host" systemd-run -q --collect --unit saturation -p RuntimeMaxSec=400 sh -c "for n in 1 2 3 4; do
            sha256sum /dev/zero & [ ! -d $wal_disk ] || while dd if=/dev/zero of=$wal_disk/load-\$\$n bs=1M count=128 conv=fsync status=none; do :; done &
        done; wait"
    done
    undo+=("as_root $primary find $wal_disk -maxdepth 1 -name 'load-?' -delete")
    outlast 300
    leader_has_not_changed
    address_has_not_moved
}
# The reserved slots too. The check is restarted meanwhile, so that it has no connection either.
case_connections-full() {
    undo+=("as_root $primary systemctl stop sessions")
    as_root "$primary" systemctl stop "member_check_$cluster"
    as_root "$primary" systemd-run -q --collect --unit sessions --uid postgres -p RuntimeMaxSec=300 python3 -c '
import psycopg2, time
held = []
for _ in range(3000):
    try:
        held.append(psycopg2.connect(""))
    except psycopg2.Error:
        time.sleep(0.1)'
    await 60 "status reports it" is_unhealthy_with no-connections "$primary"
    as_root "$primary" systemctl start "member_check_$cluster"
    await 120 "the check finds no fault" check_reports "$primary" 'j["unsampled_seconds"] >= 60 and not j["faults"] and not j["fence"].get("active")'
    leader_has_not_changed
    address_has_not_moved
}

# It answers keepalives, but confirms nothing after its first change.
case_consumer-does-not-confirm() {
    local operation
    is_consuming() { check_reports "$primary" 'j["consumers"] == ["feed"]'; }
    for operation in "restart $primary" switchover; do
        as_root "$primary" systemd-run -q --collect --uid postgres -p RuntimeMaxSec=300 python3 -c '
import psycopg2.extras
cursor = psycopg2.connect("dbname=app", connection_factory=psycopg2.extras.LogicalReplicationConnection).cursor()
cursor.start_replication("feed", status_interval=1)
first = []
cursor.consume_stream(lambda change: first or first.append(cursor.send_feedback(flush_lsn=change.data_start)))'
        await 60 "the consumer streams" is_consuming
        outlast 2
        # shellcheck disable=SC2086 # a command and its argument
        run $operation --yes -o json
        grep -qw feed "$work/run.err" || die "the preview does not name the slot"
        json 'j["open"]' <"$work/run.out" | grep -w feed >/dev/null || die "the result does not name the slot"
        await 90 "the cluster is healthy" healthy
    done
    await 30 "status reports it" has_alert consumer-disconnected "$primary"
    [[ $(superuser "$(leader)" app "select count(*) from pg_replication_slots where slot_name = 'feed'") == 1 ]] || die "the slot is gone"
}
case_archive-timeout() {
    local segment
    run restart "$primary" --yes
    writes_resume
    segment=$(sql 'select pg_walfile_name(pg_current_wal_lsn())')
    await 90 "$segment is archived" as_root "$primary" test -e "/data1/data_$cluster/pg_wal/archive_status/$segment.done"
}
