# shellcheck shell=sh
# Pauses the pooler, and resumes it when another PostgreSQL process serves as the leader. Without a pooler, whose arguments are then empty, it
# only routes HAProxy to the new leader.
#
# HAProxy's health checks are not enough to decide that. They lag by seconds, and /primary succeeds as soon as a member holds the leader lock: before
# it is promoted, and while it restarts. So the guard queries Patroni itself, and passes the result to HAProxy.
. core/plan/client_guard/guard_session.sh
. core/tools/scripts/http.sh
for argument in rest_port authority leader successors patience primary_directory primary_port replica_directory replica_port; do
    read -r "${argument?}" <&3
done
: "${rest_port:?} ${authority?} ${leader:?} ${successors?} ${patience:?} ${primary_directory?} ${primary_port?} ${replica_directory?} ${replica_port?}"
http_wrapper='timeout 1'

# INSTANCE FUNCTION ARGUMENT…: calls the function with the instance's socket directory and port.
on_pooler() {
    instance=$1 function=$2
    shift 2
    if [ "$instance" = primary ]; then "$function" "$primary_directory" "$primary_port" "$@"; else "$function" "$replica_directory" "$replica_port" "$@"; fi
}
is_paused() { [ -e "$dir/paused.$1" ]; }

open_transactions() {
    on_pooler "$1" pooler_admin 2 'SHOW SERVERS' | awk -F'|' '
        NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
        $at["state"] == "active" { printf "%sPID %s (%s@%s)", (count++ ? ", " : ""), $at["remote_pid"], $at["user"], $at["database"] }'
}

# The marker says that the pause is this guard's. PgBouncer stays paused when psql gives up waiting for the open transactions.
pause() {
    on_pooler "$1" await_server_logins
    read_clock
    echo "$now" >"$dir/paused.$1"
    status=0
    on_pooler "$1" pooler_admin "$patience" PAUSE || status=$?
    case $status in
        0) ;;
        124 | 137) report "open-transactions $1 $(open_transactions "$1")" ;;
        1) rm "$dir/paused.$1" && report "already-paused $1" ;;
        *) rm "$dir/paused.$1" && report "not-running $1" ;;
    esac
}

# Status 1: it is not paused any more. Without its socket it has stopped. Otherwise the marker stays, for another attempt when the guard stops.
# RECONNECT makes the pools forget the version and the state of the former server.
send_resume() {
    status=0
    pooler_admin "$1" "$2" 2 RECONNECT || :
    pooler_admin "$1" "$2" 2 RESUME || status=$?
    [ "$status" -le 1 ] || [ ! -e "$1/.s.PGSQL.$2" ]
}
resume() {
    is_paused "$1" && on_pooler "$1" send_resume || return 0
    read_clock
    read -r since <"$dir/paused.$1"
    rm "$dir/paused.$1"
    report "resumed $1 $(((now - since) * 10))"
}

if [ "$action" = undo ]; then
    [ "${SERVICE_RESULT:-success}" = success ] || ! is_paused primary || report interrupted primary
    for _ in $(seq 20); do
        resume primary
        resume replica
        is_paused primary || is_paused replica || break
        sleep 0.5
    done
    for one in primary replica; do ! is_paused "$one" || report "not-resumed $one"; done
    : >"$dir/ended"
    exit 0
fi

# MEMBER: if it holds the leader lock and accepts writes, prints its name and the start time of its PostgreSQL.
writable_leader() {
    address=$(printf '%s\n' "$servers" | awk -v member="$1" '$1 == "primary" && $2 == member { print $5 }')
    response=$(printf 'GET /primary HTTP/1.0\r\n\r\n' | send_http "$address" "$rest_port" "$authority" 2>/dev/null) || :
    case $response in HTTP/1.?\ 200*'"state": "running"'*'"postmaster_start_time": "'*'"xlog": {"location"'*) ;; *) return 1 ;; esac
    response=${response#*'"postmaster_start_time": "'}
    echo "$1 ${response%%\"*}"
}

# "MEMBER…": sets found as writable_leader prints it, or to nothing. Skips members whose Patroni does not answer HAProxy either.
find_leader() {
    for candidate in $(servers_where 'proxy == "primary" && (check ~ /^L7(OK|STS)/ || status ~ /^UP/) && (member == "" || index(member, " " name " "))' "${1:+ $1 }"); do
        found=$(writable_leader "$candidate") && return 0
    done
    found=
}

# MEMBER: makes it the only server of the read/write port. "health up" also clears failed checks, one more of which would close all its sessions.
route_to() {
    commands="set server primary/$1 health up"
    ! has_server 'proxy == "sessions"' || commands="set server sessions/$1 health up; $commands"
    for other in $(servers_where 'proxy == "primary" && name != member && status ~ /^UP/' "$1"); do
        commands="set server primary/$other health down; $commands"
    done
    for other in $(servers_where 'proxy == "sessions" && name != member && status ~ /^UP/' "$1"); do
        commands="set server sessions/$other health down; $commands"
    done
    ! is_paused replica || ! has_server 'proxy == "replicas" && name == member && status ~ /^UP/' "$1" || commands="$commands; set server replicas/$1 health down"
    haproxy_command "$socket" "$commands" >/dev/null || :
    read_servers
    [ "$(servers_where 'proxy == "primary" && status ~ /^UP/')" = "$1" ] && has_server 'proxy == "primary" && status == "UP"'
}

# Readers are affected if they use a replica that can be promoted, or the leader through the read fallback.
readers_are_affected() {
    has_server 'proxy == "replicas" && status ~ /^UP/ && index(member, " " name " ")' " $successors " ||
        has_server 'proxy == "fallback" && sessions > 0'
}

read_servers
http_wrapper='timeout 3'
before=$(writable_leader "$leader") || :
http_wrapper='timeout 1'
if [ -z "$before" ]; then
    report "not-leader $leader"
    announce_start
    exit 0
fi
if [ -n "$primary_directory" ]; then
    ! readers_are_affected || pause replica
    pause primary
fi
announce_start
[ -z "$primary_directory" ] || is_paused primary || is_paused replica || exit 0

# While the old leader runs unchanged, the request may be on its way. Without Howdah, only one that was already sent can still take effect.
read_clock
give_up=$((now + 3000)) round=0
while :; do
    read_clock
    round=$((round + 1)) asked=$successors
    if is_released; then
        give_up=0
    elif is_abandoned && [ "$give_up" -gt $((now + 500)) ]; then
        give_up=$((now + 500))
    fi
    if [ -z "$successors" ] && ! is_released && ! is_abandoned; then
        sleep 0.1
        continue
    fi
    [ $((round % 10)) -ne 0 ] && [ "$now" -lt "$give_up" ] || asked=
    read_servers
    find_leader "$asked"
    if [ "$found" = "$before" ]; then
        if [ "$now" -ge "$give_up" ]; then
            is_released || report unchanged primary
            resume primary
            exit 0
        fi
    elif [ -n "$found" ] && route_to "${found%% *}"; then
        break
    fi
    sleep 0.1
done
resume primary
! is_paused primary || exit 0

# If the only replica was promoted, readers wait until the old leader has rejoined.
while is_paused replica && ! has_server '(proxy == "replicas" || proxy == "fallback") && status == "UP"'; do
    sleep 0.1
    read_servers
done
resume replica
