# shellcheck shell=bash
# shellcheck disable=SC2154 # set by outages
# The cases of the scenario `outages` with a fault of a load balancer.

case_balancer-cannot-reach-leader() { cut_off "$(holder)" "$primary" && writes_resume 60; }
case_pooler-hangs() { suspend_unit "$(holder)" "pgbouncer_$cluster@*" && writes_resume 60; }
case_haproxy-hangs() { suspend_unit "$(holder)" haproxy && writes_resume 60; }
# The old HAProxy process has the pooler's connections, all with a statement in flight, and a direct session.
case_reload-then-failover() {
    local host
    echo "select pg_sleep(0.2)" | as_root app1 tee /var/tmp/busy.sql >/dev/null
    pgbench_start pooled "$virtual_ip" 6432 -c 60 -f /var/tmp/busy.sql
    pgbench_start direct "$virtual_ip" 5000 -c 1 -f /var/tmp/busy.sql
    undo+=("as_root app1 systemctl stop pgbench-pooled pgbench-direct")
    for host in lb1 lb2; do as_root "$host" systemctl reload haproxy; done
    outlast 5
    ! application_has_ended pgbench-direct || die "the reload has ended a session"
    cut_off "$primary"
    await 15 "the direct session ends before the leader lock expires" application_has_ended pgbench-direct
    writes_resume 50
}
# Clients without connect_timeout keep arriving, so HAProxy is still connecting some of them when it marks the server down.
case_connecting-clients() {
    local ports=(5000 5001) lost=("$primary") member
    for member in "${members[@]}"; do [[ $member == "$primary" || ${#lost[@]} -eq 2 ]] || lost+=("$member"); done
    for member in "${lost[@]}"; do cut_off "$member" lb1; done
    as_root app1 python3 -c '
import select, socket, sys, time
waiting = []
for _ in range(40):
    for port in sys.argv[2:]:
        waiting.append(socket.create_connection((sys.argv[1], int(port))))
        waiting[-1].sendall(bytes.fromhex("0000000804d2162f"))  # SSLRequest
    time.sleep(0.3)
deadline = time.monotonic() + 45
while waiting and time.monotonic() < deadline:
    waiting = list(set(waiting) - set(select.select(waiting, [], [], 1)[0]))
sys.exit("%d clients got neither an answer nor the end of their connection" % len(waiting) if waiting else 0)
' "$(address lb1)" "${ports[@]}" || die "HAProxy lets connecting clients hang"
}
case_replica-poolers-stop() {
    local host other
    other=$([[ $(holder) == lb1 ]] && echo lb2 || echo lb1)
    undo+=("as_root lb1 systemctl start pgbouncer_$cluster@replica" "as_root lb2 systemctl start pgbouncer_$cluster@replica")
    for host in lb1 lb2; do as_root "$host" systemctl stop --no-block "pgbouncer_$cluster@replica"; done
    outlast 15
    address_has_not_moved
    as_root "$other" systemctl start "pgbouncer_$cluster@replica"
    await 30 "the healthier load balancer has the address" is_held_by "$other" "$virtual_ip" lb1 lb2
    writes_resume 30
}
case_no-balancer-reaches-leader() {
    cut_off "$primary" lb1 lb2
    await 60 "status reports it" is_unhealthy_with balancer lb1
    await 60 "the fault has lasted 30 s" awk -v until=$((EPOCHSECONDS + 30)) 'BEGIN { srand(); exit srand() < until }'
    leader_has_not_changed
    address_has_not_moved
    run switchover --yes
    writes_resume 60
}
case_keepalived-hangs() {
    suspend_unit "$(holder)" "keepalived_$cluster"
    await 30 "both balancers have the address" is_held_by 'lb1 lb2' "$virtual_ip" lb1 lb2
    writes_resume 30
}
# HOST: the client's ARP cache maps the virtual IP address to that host.
client_sends_to() { [[ $(as_root app1 ip neighbor show "$virtual_ip") == *"$(as_root "$1" cat /sys/class/net/host0/address)"* ]]; }
# lb2 has the lower priority and announces the address last. When the fault ends, it hears lb1 before lb1 can hear it.
case_vrrp-is-blocked() {
    as_root lb2 systemctl restart "keepalived_$cluster"
    await 30 "lb1 has the address" is_held_by lb1 "$virtual_ip" lb1 lb2
    drop_packets lb2 'ip protocol vrrp'
    as_root lb2 nft 'add set ip fault heard { type ipv4_addr; flags dynamic; }; add chain ip fault out { type filter hook output priority 0; }
        add rule ip fault out ip protocol vrrp ip daddr != @heard drop'
    await 30 "both balancers have the address" is_held_by 'lb1 lb2' "$virtual_ip" lb1 lb2
    outlast 10 # a new holder repeats its announcement after five seconds
    await 70 "the client sends to lb2" client_sends_to lb2
    writes_resume 30
    as_root lb2 nft 'flush chain ip fault in; add rule ip fault in ip protocol vrrp add @heard { ip saddr }'
    await 30 "lb2 releases the address" is_held_by lb1 "$virtual_ip" lb1 lb2
    await 10 "the client sends to lb1 before its ARP entry expires" client_sends_to lb1
    writes_resume 30
}
