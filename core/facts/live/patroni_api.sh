# shellcheck shell=sh
# shellcheck disable=SC2154 # the variables come from the head
# shellcheck disable=SC2317,SC2329 # job calls functions by name
# shellcheck disable=SC2015 # "A && B || continue" continues in both cases, as it should
# shellcheck disable=SC2034 # some variables are read by the other parts
#
# The part of the fact script that finds the listening ports and queries Patroni; see facts.sh.
. core/tools/scripts/foreign_patroni.sh
. core/tools/scripts/http.sh
. core/facts/live/resident.sh

listeners() {
    # -p reads the descriptors of every process, which is slow with many sessions and can hang.
    if [ "$only_patroni" = 1 ]; then set -- ss -H -ltn; else set -- bounded 5 ss -H -ltnp; fi
    if have ss && listening=$("$@"); then
        frame listeners
    else
        listening=$(grep -hF ' 0A ' /proc/net/tcp /proc/net/tcp6) # the shell would take minutes over all connections
        frame listeners-proc
    fi
    printf '%s\n' "$listening"
} 2>/dev/null

# The kernel's hexadecimal address, least significant byte first.
ipv4() {
    rest=${1#??}
    printf '%d.%d.%d.%d' "0x${rest#????}" "0x$(printf '%.2s' "${rest#??}")" "0x${rest%????}" "0x${1%??????}"
}

# PORT: sets reach to the address at which a local client finds the port; fails when nothing listens there.
reach() {
    reach=
    case $listening in LISTEN*) hex= ;; *) hex=$(printf '%04X' "$1") ;; esac # for /proc/net/tcp
    while read -r first hexed _ at _; do
        case $first/$at/$hexed/$at in
        LISTEN/*:"$1"/*) at=${at%:*} ;;
        [0-9]*:/0A/*:"$hex"/*)
            case $hexed in
            00000000:* | 0100007F:*) at=127.0.0.1 ;;
            00000000000000000000000000000000:* | 00000000000000000000000001000000:*) at=::1 ;;
            ????????:*) at=$(ipv4 "${hexed%:*}") ;;
            *) at=$(echo "${hexed%:*}" | sed -E 's/(..)(..)(..)(..)/\4\3:\2\1:/g; s/:$//') ;;
            esac
            ;;
        *) continue ;;
        esac
        at=${at#[}
        at=${at%]}
        at=${at%%%*}
        case $at in
        '*' | 0.0.0.0 | 127.0.0.1) reach=127.0.0.1 ;;
        :: | ::1) reach=::1 ;;
        *)
            reach=$at
            continue
            ;;
        esac
        break
    done <<END
$listening
END
    [ -n "$reach" ]
}

# PID: sets unit to the service that runs the process, or to nothing.
unit_of() {
    unit=
    while IFS= read -r line; do
        case $line in *.service*) unit=${line%.service*}.service ;; esac
    done <"/proc/$1/cgroup"
    unit=${unit##*/}
} 2>/dev/null

# UNIT PORT ADDRESS-PATTERN: sets port_in_use to PORT, unless the unit listens only on another port. Until a deployment has moved a service, the
# project names a port that is closed or belongs to another process.
find_port_in_use() {
    port_in_use=
    while read -r _ _ _ at _ who; do
        case $who in *'"postgres"'* | *'"postmaster"'*) continue ;; *pid=*) pid=${who#*pid=} ;; *) continue ;; esac
        unit_of "${pid%%[!0-9]*}"
        [ -n "$1" ] && [ "$unit" = "$1" ] || continue
        # shellcheck disable=SC2254 # it is a pattern
        case $at in *:"$2") port_in_use=$2 ;; $3:*) port_in_use=${port_in_use:-${at##*:}} ;; esac
    done <<END
$listening
END
    port_in_use=${port_in_use:-$2}
}

# The quickest poll does not list the processes, so it uses the port that the last complete poll has found.
find_rest_port() {
    [ "$rest_port" -ne 0 ] || return
    if [ "$only_patroni" = 0 ]; then
        find_port_in_use "$patroni_unit" "$rest_port" '*'
        [ ! -d "$shell_dir" ] || echo "$port_in_use" >"$shell_dir/rest-port"
        rest_port=$port_in_use
    elif [ -s "$shell_dir/rest-port" ] && read -r port_in_use <"$shell_dir/rest-port" && reach "$port_in_use"; then
        rest_port=$port_in_use
    fi
}

# Seconds for an answer of a service, or of a small program. Silence is taken for a service that is not well or a server without
# databases, and a busy host may be slow to answer.
if [ "$live" = 1 ]; then patience=6; else patience=10; fi

# ADDRESS PORT PATH: the whole response, status line first. Patroni and etcd accept bare line feeds, and a here-document starts no process.
http_get() {
    case $1 in *:*) at="[$1]:$2" ;; *) at=$1:$2 ;; esac
    http_wrapper="bounded $patience"
    send_http "$1" "$2" "$authority" "$client" <<END
GET $3 HTTP/1.0
Host: $at

END
}

# SECTION ADDRESS PORT PATH
http_job() {
    resident_request "$@" || job "$1" http_get "$2" "$3" "$4"
}

# One program sends all requests, because starting it is most of their cost. Its last section has its error, if any.
foreign_sections() {
    set -- "== $mark patroni" /patroni "== $mark patroni-cluster" /cluster
    [ "$only_patroni" = 1 ] || set -- "$@" "== $mark patroni-config" /config
    [ "$history" = 0 ] || set -- "$@" "== $mark patroni-history" /history
    patroni_python_wrapper="bounded $((patience * 2))"
    { failure=$(foreign_patroni get "$rest_port" "$reach" "$patience" "$@" 2>&1 >&3); } 3>&1
    frame patroni-failure
    printf '%s\n' "$failure"
}

patroni() {
    client=
    # Of a cluster whose name is not known yet: the one that is there.
    case $tls in */\*) for found in "${tls%\*}"*; do [ ! -r "$found/ca.pem" ] || tls=$found; done ;; esac
    scheme=http authority=
    if [ -n "$tls" ] && [ -r "$tls/ca.pem" ]; then scheme=https authority=$tls/ca.pem; fi
    find_rest_port
    if [ "$rest_port" -ne 0 ] && reach "$rest_port"; then
        if [ "$foreign$scheme" = 1http ] && [ "$(cached_line api-scheme 60 foreign_patroni scheme "$rest_port" 2>/dev/null)" = https ]; then
            job foreign-patroni foreign_sections
            return
        fi
        http_job patroni "$reach" "$rest_port" /patroni
        http_job patroni-cluster "$reach" "$rest_port" /cluster
        [ "$only_patroni" = 0 ] || return
        http_job patroni-config "$reach" "$rest_port" /config
        [ "$history" = 0 ] || http_job patroni-history "$reach" "$rest_port" /history
    fi
}
