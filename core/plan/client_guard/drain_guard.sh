# shellcheck shell=sh
# Keeps new readers away from a member until the guard is released or Howdah is gone.
. core/plan/client_guard/guard_session.sh
read -r member <&3
read -r pooler_directory <&3
read -r pooler_port <&3
read -r stays_down <&3 || :

# Closes each server connection of the replica pooler when its transaction ends.
reconnect_readers() {
    [ -d "$pooler_directory" ] || return 0
    reconnect_pooler "$pooler_directory" "$pooler_port" || :
}

# The seventh field is the administrative state.
is_ready() { [ "$(haproxy_command "$socket" 'show servers state replicas' | awk -v member="$member" '$4 == member { print $7 }')" = 0 ]; }

if [ "$action" = undo ]; then
    if [ -e "$dir/drained" ]; then
        attempts=0
        until haproxy_command "$socket" "set server replicas/$member state ready" && is_ready; do
            attempts=$((attempts + 1))
            [ "$attempts" -lt 10 ] || { report not-undrained "$member" && break; }
            sleep 1
        done
        read_servers
        ! has_server 'proxy == "fallback" && sessions > 0' || reconnect_readers
    fi
    : >"$dir/ended"
    exit 0
fi

is_leader() { has_server 'proxy == "primary" && name == member && status ~ /^UP/' "$member"; }
decline() {
    [ $# -eq 0 ] || report "$@"
    announce_start
    exit 0
}

read_servers
has_server 'proxy == "replicas" && name == member' "$member" || decline no-server "$member"
# An administrator has drained or disabled it.
is_ready || decline
# A leader is drained for the time after its switchover, which promotes one of the replicas.
needed=1
! is_leader || needed=2
if [ "$(servers_where 'proxy == "replicas" && name != member && status ~ /^UP/' "$member" | wc -l)" -lt "$needed" ] && ! has_server 'proxy == "fallback"'; then
    decline last-replica "$member"
fi
: >"$dir/drained"
haproxy_command "$socket" "set server replicas/$member state drain"
is_leader || reconnect_readers
announce_start

until is_released; do
    # A request that Howdah has already sent can still take effect.
    if is_abandoned; then
        sleep 10
        break
    fi
    sleep 0.2
done

# Wait until the health checks have caught up. Otherwise HAProxy could still mark the server down, and close the sessions of its new readers.
for _ in $(seq 50); do
    read_servers
    settled=DRAIN
    if is_leader || [ -n "$stays_down" ]; then
        settled=DOWN
        haproxy_command "$socket" "set server replicas/$member health down"
    fi
    ! has_server "proxy == \"replicas\" && name == member && (status == \"$settled\" || status == \"UP\")" "$member" || break
    sleep 0.2
done
