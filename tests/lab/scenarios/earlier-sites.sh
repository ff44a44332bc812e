# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # shared with common.sh and the scenario
# The cluster of `earlier-release 5e7c190b`: users, a member that was fenced, a standby site, and a WAL backlog. Source it after common.sh.
# shellcheck source-path=SCRIPTDIR source=standby-site.sh
source "$root/tests/lab/scenarios/standby-site.sh"
# shellcheck source-path=SCRIPTDIR source=users.sh
source "$root/tests/lab/scenarios/users.sh"

as_reader() { as_login pg3 "$(password_of user/bi)" bi psql -XAtqw -v ON_ERROR_STOP=1 -h "$(address lb1)" -p 5000 -c "$1"; }
pgbackrest_on_pg1() { as_root pg1 runuser -u postgres -- env -C /tmp pgbackrest --stanza=east --log-level-console=off "$@"; }
backlog_files() { as_root pg1 find /data1/wal_transfer_east -path '*/backlog-*/*' -type f; }
# What the members store in PostgreSQL and etcd, and a deployment must not change.
stored_state() {
    local site tls=/etc/howdah/east
    superuser "$(leader)" postgres "select obj_description('howdah_access'::regnamespace, 'pg_namespace')"
    as_root pg2 etcdctl --endpoints "https://$(address pg2):2379" --cacert "$tls/ca.pem" --cert "$tls/etcd.pem" --key "$tls/etcd.key" \
        get --print-value-only "/howdah/east/member-check/$fenced" | json 'j["fences"], j["last"]'
    for site in pg2:east pg4:west; do
        as_root "${site%:*}" pc show-config "${site#*:}" | python3 -c 'import sys, yaml; c = yaml.safe_load(sys.stdin); print(c["howdah_site"]["generation"], "standby_cluster" in c)'
    done
}

fence_the_leader() {
    fenced=$(leader)
    trap 'as_root "$fenced" fsfreeze -u /data1' EXIT
    as_root "$fenced" fsfreeze -f /data1
    await 120 "$fenced fences itself" as_root "$fenced" grep '"active": true' /run/member_check_east/state.json
    trap - EXIT
    as_root "$fenced" fsfreeze -u /data1
    require_sites east west
}

# With $earlier. Afterwards east is the current project.
deploy_earlier_sites() {
    local howdahctl=$earlier segment site
    "$lab" down >/dev/null 2>&1 || true
    lab_up pg1:13-stack,pg2:13-stack,pg3:13-stack,lb1:13-stack,pg4:13-stack
    rm -f "$work"/{east,west}.{howdah,secrets}*
    project east --extensions '' --failover-preset normal
    edit "p['patroni']['self_fencing'] = True
p['postgres'].update(private_databases=True, users=[{'name': 'bi', 'access': {'app': 'read-only'}, 'settings': {'statement_timeout': '30s'}}])"
    deploy east
    superuser pg1 app 'set role app; create table orders as select generate_series(1, 1000) as n'
    project west --pg pg4 --lb pg4 --extensions '' --failover-preset normal
    run both site add
    run both deploy --yes
    require_sites east west
    at east
    for site in west east; do run both site switch --to "$site" --yes; done
    require_sites east west
    fence_the_leader
    [[ $(leader) == pg1 ]] || run ctl switchover --candidate pg1 --yes

    "$lab" cut s3 2>/dev/null
    for _ in 1 2 3; do superuser pg1 app "select pg_logical_emit_message(false, 'filler', ''); select pg_switch_wal()" >/dev/null; done
    run ctl switchover --candidate pg2 --yes
    await 90 "pg1 reports its backlog" as_root pg1 grep '"files": [1-9]' /run/member_check_east/state.json
    as_root pg1 systemctl stop member_check_east # it would archive the backlog
    "$lab" heal s3 2>/dev/null

    # The new leader archives what it has received. Without one of those segments, the archive depends on the backlog.
    backlog_segment=$(backlog_files | grep -E '/[0-9A-F]{24}$' | sort | sed -n 1p)
    backlog_checksum=$(as_root pg1 cat "$backlog_segment" | sha1sum)
    is_archived() { [[ $(superuser pg2 app "select count(*) from pg_ls_archive_statusdir() where name like '%.ready'") == 0 ]]; }
    await 180 "pg2 has archived its WAL" is_archived
    segment=$(pgbackrest_on_pg1 --recurse repo-ls archive/east | grep -F "/${backlog_segment##*/}-")
    pgbackrest_on_pg1 repo-rm "archive/east/$segment"
    ! pgbackrest_on_pg1 --no-archive-async archive-get "${backlog_segment##*/}" /tmp/segment || die "the archive still has $segment"
    state_before=$(stored_state)
}

check_earlier_sites() {
    await 120 "the backlog is archived" lacks . -- backlog_files
    pgbackrest_on_pg1 --no-archive-async archive-get "${backlog_segment##*/}" /tmp/segment || die "the archive lacks $backlog_segment"
    [[ $(as_root pg1 cat /tmp/segment | sha1sum) == "$backlog_checksum" ]] || die "the archived segment differs from $backlog_segment"
    [[ $(stored_state) == "$state_before" ]] || die "the stored state has changed from $state_before to $(stored_state)"
    [[ $(as_reader "select count(*), current_setting('statement_timeout') from orders") == '1000|30s' ]] || die "the user bi cannot read"
    ! as_reader 'set transaction_read_only = off; delete from orders' 2>/dev/null || die "the user bi can write"
    require_sites east west

    run both site switch --to west --yes
    [[ $(superuser pg4 app 'insert into orders values (0); select count(*) from orders') == 1001 ]] || die "west lacks rows after a switch"
    no_row_is_lost pg4
    ok "the backlog, the user and the standby site have survived"
}
