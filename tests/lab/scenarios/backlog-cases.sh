# shellcheck shell=bash
# shellcheck disable=SC2154 # set by outages
# The cases of the scenario `outages` in which only a former leader has some unarchived WAL.

# The replicas recycle the first of these segments.
write_unarchived_wal() {
    local first replica
    cut_off s3
    first=$(sql 'select pg_walfile_name(pg_current_wal_insert_lsn())')
    fill_segments "$1"
    is_recycled() {
        advance_slots
        lacks -x "$first" -- superuser "$replica" app 'checkpoint; select name from pg_ls_waldir()'
    }
    for replica in "${members[@]}"; do [[ $replica == "$primary" ]] || await 120 "$replica has recycled $first" is_recycled; done
}
# OPERATOR TIME: compares the end of the first repository's newest range.
range_ends() { { ctl status -o json 2>/dev/null || true; } | json "[r['to'] for r in j['recoverable'] if r['repository'] == 1][-1] $1 '$2' or sys.exit(1)" >/dev/null; }
has_no_gap() { alert_kinds >"$work/alerts" && lacks -E '^(archive-gap|wal-backlog) ' -- cat "$work/alerts"; }

case_switchover-without-repository() {
    write_unarchived_wal 40
    started=$EPOCHREALTIME
    run switchover --yes
    writes_resume 30
    await 60 "status reports the backlog" has_alert wal-backlog "$primary"
    as_root "$primary" systemctl stop "member_check_$cluster"
    refused_with archiving-failed remove "$primary" --keep-etcd --dry-run
    as_root "$primary" systemctl start "member_check_$cluster"
    restore_has_every_row "${members[@]}"
}
# The old leader has no space to copy its WAL, so it moves what pg_rewind and recovery then need.
case_backlog-on-full-disk() {
    local old=$primary
    write_unarchived_wal 60
    undo+=("as_root $old rm -f $wal_disk/filler")
    as_root "$old" sh -c "fallocate -l \$((\$(df --output=avail $wal_disk | tail -n 1) - 100000))K $wal_disk/filler"
    allow_asynchronous_loss
    "$lab" kill --keep-unsynced "$old" 2>/dev/null
    writes_resume
    "$lab" start "$old" >/dev/null 2>&1
    await 120 "status reports the backlog" has_alert wal-backlog "$old"
    outlast 60
    end_fault
    await 200 "the cluster is healthy without a reinitialization" healthy
    restore_has_every_row "${members[@]}"
}
# The member check of the old leader is stopped at first, so that the gap can be seen.
case_backlog-of-stopped-member() {
    local old=$primary failover
    write_unarchived_wal 40
    failover=$(date -u +%FT%TZ)
    undo+=("as_root $old systemctl start member_check_$cluster patroni_$cluster")
    as_root "$old" systemctl stop "patroni_$cluster" "member_check_$cluster"
    writes_resume
    "$lab" heal s3 2>/dev/null
    await 180 "status reports the gap" has_alert archive-gap ''
    range_ends '<' "$failover" || die "the recoverable range crosses the gap"
    as_root "$old" systemctl start "member_check_$cluster"
    await 180 "the gap is closed while PostgreSQL is stopped" has_no_gap
    await 90 "the recoverable range is whole" range_ends '>' "$failover"
    end_fault
    await 200 "the cluster is healthy" healthy
    restore_has_every_row "${members[@]}"
}
# pg_wal is on another disk, where it may be set aside when Patroni tries to create a replica.
case_backlog-of-failed-disk() {
    local old=$primary
    forget_fences
    write_unarchived_wal 40
    as_root "$old" xfs_io -x -c shutdown /data1
    allow_asynchronous_loss
    writes_resume 150
    await 120 "status reports the backlog" has_alert wal-backlog "$old"
    "$lab" heal s3 2>/dev/null
    await 240 "it is archived while the disk is down" check_reports "$old" 'not j["backlog"]'
    await 120 "the archive has no gap" has_no_gap
    run stop "$old" patroni --yes
    as_root "$old" sh -c "umount /data1 && mount /data1 && rm -r /data1/data_$cluster"
    run start "$old" patroni --yes
    await 300 "the cluster is healthy" healthy
    restore_has_every_row "${members[@]}"
}
case_wal-program-is-broken() {
    local member code=/usr/local/lib/howdah/member-programs.py replica
    replica=$(a_replica)
    for member in "${members[@]}"; do
        undo+=("as_root $member mv $code.away $code")
        as_root "$member" mv "$code" "$code.away"
    done
    await 60 "status reports it" has_alert wal-command "$primary"
    as_root "$replica" systemctl stop "patroni_$cluster"
    fill_segments 5
    await 60 "all WAL is archived" is_archived "$primary"
    as_root "$replica" systemctl start "patroni_$cluster"
    has_replayed() { as_root "$replica" journalctl -q -u "patroni_$cluster" --since "@${started%.*}" | grep 'restored log file' >/dev/null; }
    await 60 "$replica replays from the archive" has_replayed
    run switchover --yes
    restore_has_every_row "${members[@]}"
}
