# shellcheck shell=bash
# shellcheck disable=SC2154 # set by application-faults
# The cases of the scenario `application-faults` about what clients do to the leader, and how they find it.

# ROWS: about 1.6 kB of temporary files for each
sort_rows() { through app1 5000 "select count(*) from (select repeat(md5(n::text), 50) collate \"C\" from generate_series(1, $1) n order by 1 offset 0) sorted" 2>&1; }
# MEGABYTES
leave_free() {
    undo+=("as_root $primary rm /data1/ballast")
    # shellcheck disable=SC2016 # of the inner shell
    as_root "$primary" sh -c ': >/data1/ballast; fallocate -l $(($(df --output=avail -B1M /data1 | tail -n 1) - $1))M /data1/ballast' sh "$1"
}
case_runaway-sort() {
    local since=$EPOCHSECONDS sorts=() each
    sql "insert into parcels select n, repeat(md5(n::text), 10) from generate_series(1, 800000) n"
    through app1 5000 'create index on parcels (label)' 'truncate parcels' || die "an index build has failed"
    leave_free 1500
    [[ $(sort_rows 1300000) == *53400* ]] || die "temp_file_limit has not stopped the query"
    ok "temp_file_limit stops one query, and allows an index build"

    leave_free 1100
    for each in 1 2 3; do
        sort_rows 550000 >"$work/sort$each.out" &
        sorts+=($!)
    done
    wait "${sorts[@]}" || true
    grep -q 57014 "$work"/sort[123].out || die "no query was canceled: $(cat "$work"/sort[123].out)"
    lacks 'No space left' -- as_root "$primary" journalctl -q -u "patroni_$cluster" --since "@$since" || die "the disk was full"
    ok "three queries within the limit do not fill the disk together"
}

crashes() { ctl history --incidents -o json | json 'sum(incident["cause"] == "crash" for incident in j)'; }
has_crashes() { [[ $(crashes) == "$1" ]]; }
case_crash-in-log-flood() {
    local before since=$EPOCHSECONDS victim
    before=$(crashes)
    sql 'select pg_sleep(60)' >/dev/null 2>&1 &
    await 10 "a session runs" has_session "$primary" "query = 'select pg_sleep(60)'"
    victim=$(sql "select pid from pg_stat_activity where query = 'select pg_sleep(60)'")
    sql "do \$\$ begin raise log '%', repeat(E'refused\\n', 70000); end \$\$;
\\! kill -9 $victim"
    wait $! || true
    is_logged() { [[ $(as_root "$primary" journalctl -u "patroni_$cluster" --since "@$since" -o cat | grep -c 'terminated by signal 9') == 1 ]]; }
    await 40 "the journal names the killed process" is_logged
    await 40 "the history has the crash" has_crashes $((before + 1))
    await 20 "the member check has noted it" as_root "$primary" test -s "/run/member_check_$cluster/crashes"
    as_root "$primary" journalctl -q --rotate --vacuum-time=1s
    await 10 "the history keeps it when the journal has lost it" has_crashes $((before + 1))
}

case_dead-first-balancer() {
    local command
    command=$(printed psql --direct)
    cut_off lb1
    [[ $(as_root app1 sh -c "cd /root && HOME=/root timeout 30 $command -XAtqw -c 'select 1'") == 1 ]] || die "psql has not reached lb2 within 30 s"
    ok "psql reaches the second load balancer"
}

case_member-name-returns() {
    [[ $primary != pg3 ]] || run switchover --yes
    undo+=("as_root lb1 cp /root/hosts /etc/hosts")
    as_root lb1 sh -c 'cp /etc/hosts /root/hosts; grep -v " pg3$" /root/hosts >/etc/hosts; systemctl restart haproxy'
    await 30 "pg3 keeps its known address" has_both_replicas
    as_root lb1 sh -c "systemctl stop reload_watch_$cluster haproxy; rm -rf /run/reload_watch_$cluster; systemctl start haproxy reload_watch_$cluster"
    await 30 "after a boot, HAProxy serves the other members" through app1 5000 'select txid_current()'
    await 30 "status names the cause" status_has "any(a['kind'] == 'out-of-rotation' and 'resolve' in a['cause'] for a in j['alerts'])"
    refused_with cluster-unsafe switchover --candidate pg3 --yes
    as_root lb1 cp /root/hosts /etc/hosts
    await 30 "the name resolves again" has_both_replicas
    run switchover --candidate pg3 --yes
    is_routed() { [[ $(replica_of app1 5000) == pg3 ]]; }
    await 10 "clients write to pg3" is_routed
}

case_blocked-sessions() {
    local holder clients=() each
    through app1 5000 "set application_name = 'release'" begin 'alter table parcels add weight int' '\! sleep 200' >/dev/null 2>&1 &
    await 10 "a session holds the lock" has_session "$primary" "application_name = 'release' and state = 'idle in transaction'"
    holder=$(sql "select pid from pg_stat_activity where application_name = 'release'")
    for each in 1 2 3; do
        through app1 5000 "insert into parcels values ($each)" &
        clients+=($!)
    done
    await 45 "status names the blocker, the table and the mode" status_has "not j['healthy'] and any(
        a['kind'] == 'sessions-blocked' and all(word in a['cause'] for word in ['$holder', 'public.parcels', 'AccessExclusiveLock']) for a in j['alerts'])"
    in_desktop_app clients.py
    run activity "$primary" --terminate "$holder" --yes
    wait "${clients[@]}"
}

# The reply is never acknowledged, so no keepalive is sent. A client that only stops reading must keep its session meanwhile.
case_lost-during-reply() {
    local route host port since=$EPOCHSECONDS routes=("$balancer:5000" "$balancer:6432" "$(address "$primary"):5432")
    as_root app1 mkfifo /root/resume
    undo+=("as_root app1 rm /root/resume")
    as_root app1 env HOME=/root bash -c "psql -XAtqw -h $balancer -p 6432 -U app app -c 'copy (select generate_series(1, 9000000)) to stdout' |
        { read -r </root/resume; wc -l; }" >"$work/slow.out" &
    for route in "${routes[@]}"; do
        IFS=: read -r host port <<<"$route"
        as_root lb2 systemd-run -q --collect -E HOME=/root psql -XAtqw -h "$host" -p "$port" -U app app -c "select pg_advisory_lock($port)" \
            -c "select pg_sleep(10), repeat('x', 1000)" -c '\! sleep 300'
    done
    await 8 "three clients hold a lock" has_session "$primary" "(select count(*) from pg_locks where locktype = 'advisory') = 3"
    cut_off lb2
    await 150 "the locks are released" has_no_session "pid in (select pid from pg_locks where locktype = 'advisory')"
    await 150 "the slow reader has paused for longer" has_lasted 140 "$since"
    as_root app1 sh -c 'echo >/root/resume'
    wait $!
    [[ $(<"$work/slow.out") == 9000000 ]] || die "the slow reader has got $(<"$work/slow.out") rows"
    ok "a slow reader keeps its session"
}

case_failing-statements() {
    local statements=()
    for _ in $(seq 100); do statements+=(begin rollback); done
    through app1 5000 "${statements[@]}"
    await 30 "the rollbacks are counted" as_root "$primary" test -s "/run/member_check_$cluster/rollbacks"
    lacks '^statements-failing' -- alert_kinds || die "rollbacks count as failures"
    through app1 5000 "${statements[@]/*/select 1 / 0}" 2>/dev/null || true
    await 30 "status names the error" status_has "any(a['kind'] == 'statements-failing' and 'division by zero' in a['cause'] for a in j['alerts'])"
}

case_canceled-commit-wait() {
    local former=$primary waiting="wait_event = 'SyncRep'" client
    cut_off "$former" "$(replica_of app1)" "$(other_replica "$(replica_of app1)")"
    through app1 5000 'insert into parcels values (1)' 2>"$work/commit.out" &
    client=$!
    await 8 "a commit waits" has_session "$former" "$waiting"
    sql "select pg_cancel_backend(pid), pg_sleep(2) from pg_stat_activity where $waiting" >/dev/null
    wait "$client" || die "the commit has not succeeded: $(<"$work/commit.out")"
    "$lab" kill "$former" >/dev/null
    "$lab" heal --all >/dev/null 2>&1
    await 90 "a replica is promoted" through app1 5000 'select txid_current()'
    "$lab" start "$former" >/dev/null
    await 120 "status reports the loss" status_has "any(a['kind'] == 'commits-lost' for a in j['alerts'])"
}

case_pooled-session-state() {
    local port
    through app1 6432 'set search_path = tenant' 'select pg_advisory_lock(1)' >/dev/null
    [[ $(through app1 6432 'show search_path') != tenant ]] || die "a client has the search_path of another one"
    await 10 "the lock has ended with its client" has_no_session "pid in (select pid from pg_locks where locktype = 'advisory')"
    for port in 5000 6432; do
        as_root app1 env HOME=/root timeout -s KILL 2 psql -XAtqw -h "$balancer" -p "$port" -U app app -c 'select pg_sleep(100)' || true
        await 15 "the statement of a killed client on port $port has ended" has_no_session "query = 'select pg_sleep(100)' and state = 'active'"
    done
}

# PORT
has_new_settings() { [[ $(through app1 "$1" "select current_setting('timezone'), current_setting('statement_timeout')") == 'Asia/Tokyo|1h' ]]; }
case_pooled-settings() {
    local port
    for port in 6432 6433; do ! has_new_settings "$port" || die "port $port has the settings already"; done
    sql "alter database app set timezone = 'Asia/Tokyo'; alter role app set statement_timeout = '1h'"
    for port in 6432 6433; do await 15 "new clients of port $port get the new settings" has_new_settings "$port"; done
    sql 'alter database app reset timezone; alter role app reset statement_timeout'
}

# A client that waited for a server connection could not cancel, and its statement would run later.
case_full-pool() {
    as_root app1 systemd-run -q --collect --unit pool-holder -E HOME=/root python3 -c '
import sys, time, psycopg2
pool = []
try:
    while len(pool) < 300:
        pool.append(psycopg2.connect(host=sys.argv[1], port=6432, user="app", dbname="app", application_name="holder"))
        pool[-1].cursor().execute("select 1")
except psycopg2.OperationalError:
    time.sleep(300)' "$balancer"
    await 90 "status reports the full pool" status_has "any(a['kind'] == 'pooler-clients' for a in j['alerts'])"
    await 30 "a further client is refused" is_refused_by_pooler
    as_root app1 systemctl stop pool-holder
    await 20 "a client gets the free connection" through app1 6432 'select 1'
    [[ $(sql 'select count(*) from parcels') == 0 ]] || die "the statement of a refused client has run"
    [[ $(canceled app1 6432) == 6 ]] || die "a query ran on after its cancel"
}
is_refused_by_pooler() {
    status_has "any(p['active_clients'] + p['waiting_clients'] >= p['max_clients'] for p in j['balancers'][0]['poolers'])" &&
        [[ $(through app1 6432 'insert into parcels values (1)' 2>&1) == *max_db_client_connections* ]]
}
has_no_session() { [[ $(sql "select count(*) from pg_stat_activity where $1") == 0 ]]; }
