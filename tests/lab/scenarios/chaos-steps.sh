# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # shared with chaos
# The faults and the actions of the scenario `chaos`. A fault takes its hosts, and adds to `undo` what ends it.

isolate() {
    undo+=("$lab heal $1")
    cut_off "$@"
}

fault_power() {
    undo+=("$lab start $*")
    "$lab" kill "$@"
}
fault_cut() { for host; do isolate "$host"; done; }
# Clients and load balancers still reach the host.
fault_split() {
    local others
    for host; do
        mapfile -t others < <(printf '%s\n' "${members[@]}" | grep -vx "$host")
        isolate "$host" "${others[@]}"
    done
}
fault_packet-loss() { for host; do undo+=("$lab heal $host") && "$lab" degrade "$host"; done; }
# DIRECTION PORT HOST: other hosts cannot reach this port of the host (in), or the host cannot reach theirs (out).
block_port() {
    local field=daddr
    [[ $1 == in ]] || field=saddr
    drop_on_bridge "$3_$1_$2" "ip $field ${addresses[$3]} tcp dport $2"
}
fault_postgres-port-in() { block_port in 5432 "$@"; }
fault_postgres-port-out() { block_port out 5432 "$@"; }
fault_rest-port-in() { block_port in 8008 "$@"; }
fault_rest-port-out() { block_port out 8008 "$@"; }
fault_etcd-port-in() { block_port in 2379 "$@"; }
fault_etcd-port-out() { block_port out 2379 "$@"; }
# As a paused virtual machine.
fault_suspend() {
    for host; do
        isolate "$host"
        suspend_unit "$host" 'patroni_*' 'member_check_*' 'etcd*' 'haproxy*' 'pgbouncer_*' 'keepalived_*'
    done
}
fault_wal-disk-hangs() { for host; do freeze "$host" "$wal_disk"; done; }
fault_data-disk-hangs() { for host; do freeze "$host" /data1; done; }
# The file system returns with a reboot.
fault_disk-fails() {
    undo+=("$lab kill --keep-unsynced $1" "$lab start $1")
    as_root "$1" xfs_io -x -c shutdown "$wal_disk"
}
# PostgreSQL notices only when it needs a new file, so this uses up the recycled ones.
fault_disk-full() {
    for host; do
        undo+=("as_root $host rm -f $wal_disk/filler")
        as_root "$host" sh -c "fallocate -l \$((\$(df --output=avail $wal_disk | tail -n 1) - 1024))K $wal_disk/filler; cat /dev/zero >>$wal_disk/filler" || true
    done
    timeout 20 "$lab" exec "$primary" runuser -u postgres -- env -C / psql -Xqc "$(printf "select pg_logical_emit_message(false, 'filler', ''), pg_switch_wal();%.0s" {1..40})" || true
}
fault_backend-crashes() { for host; do as_root "$host" kill -KILL "$(as_root "$host" pgrep -f -P "$(postmaster_of "$host")" checkpointer)"; done; }
fault_postmaster-dies() { for host; do as_root "$host" kill -KILL "$(postmaster_of "$host")"; done; }
fault_postmaster-hangs() { for host; do suspend_process "$host" "$(postmaster_of "$host")"; done; }
fault_patroni-dies() { for host; do as_root "$host" systemctl kill --signal=KILL --kill-whom=main "patroni_$cluster"; done; }
fault_patroni-hangs() { for host; do suspend_unit "$host" --kill-whom=main "patroni_$cluster"; done; }
fault_etcd-hangs() { for host; do suspend_unit "$host" etcd; done; }
fault_etcd-stops() {
    for host; do
        undo+=("as_root $host systemctl start --no-block etcd")
        as_root "$host" systemctl stop --no-block etcd
    done
}
fault_haproxy-hangs() { suspend_unit "$1" haproxy; }
fault_pooler-hangs() { suspend_unit "$1" "pgbouncer_$cluster@*"; }

# The advice may have resumed the cluster already.
resume_by_hand() {
    local said
    said=$(patronictl_on pg1 resume --wait 2>&1) || [[ $said == *'not paused'* ]]
}
do_pc-pause() { is_paused=yes && patronictl_on "$primary" pause --wait; }
do_pc-switchover() { patronictl_on "$primary" switchover --candidate "$standby" --force; }
do_pc-restart() { patronictl_on "$primary" restart "$cluster" "$primary" --force; }
do_pc-reinit() { patronictl_on "$primary" reinit "$cluster" "$replica" --force; }
do_pc-edit-config() { patronictl_on "$primary" edit-config --force -q -p "log_min_duration_statement=$((EPOCHSECONDS % 1000 + 5000))"; }
do_reload-haproxy() { for host in "${balancers[@]}"; do as_root "$host" systemctl reload haproxy; done; }
do_reload-patroni() { for host in "${members[@]}"; do as_root "$host" systemctl reload "patroni_$cluster"; done; }
# After this, archive_timeout adds no lag for a minute.
do_switch-wal() { sql 'select pg_switch_wal()' && await 60 "the archive has caught up" is_archive_idle; }
do_switchover() { ctl switchover --yes --confirm "$cluster"; }
do_restart() { ctl restart "$primary" --yes; }
do_reinit() { ctl reinit "$replica" --yes; }
do_backup() { ctl backup --type diff; }
do_deploy() { [[ -n $plain ]] || ctl deploy --yes; }

# Defects that the checker must find.
do_plant-deleted-row() { sql 'delete from chaos where n = (select max(n) - 3 from chaos) or n = (select min(n) from chaos)'; }
do_plant-deleted-segment() {
    local segment file
    segment=$(sql 'select pg_walfile_name(pg_switch_wal() - 1)')
    await 60 "$segment is archived" is_archive_idle
    file=$(pgbackrest_on "$primary" --repo=1 repo-ls --recurse --filter="$segment" "archive/$cluster")
    pgbackrest_on "$primary" --repo=1 repo-rm "archive/$cluster/$file"
}
