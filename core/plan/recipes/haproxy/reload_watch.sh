# shellcheck shell=sh
# UNIT SOCKET: after a reload, HAProxy's old processes keep their sessions but run no health checks. This terminates one that is still connected
# to a lost leader, so that its clients reconnect. HAProxy has no leader for some seconds before every failover.
. core/tools/scripts/haproxy.sh
unit=$1 socket=$2

# Sets processes, without starting a program. The second path is that of cgroup v1.
list_processes() {
    processes='' count=0
    for file in "/sys/fs/cgroup/system.slice/$unit/cgroup.procs" "/sys/fs/cgroup/systemd/system.slice/$unit/cgroup.procs"; do
        [ -r "$file" ] || continue
        while read -r pid; do processes="$processes $pid" count=$((count + 1)); done <"$file"
    done
}

# Prints ADDRESS:PORT of each member that is neither a leader nor a replica, unless there is a leader.
lost_members() {
    haproxy_command "$socket" 'show stat' | awk -F, '
        NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
        $2 == "FRONTEND" || $2 == "BACKEND" || NF < 2 { next }
        $at["status"] ~ /^DOWN/ { down[$1, $at["addr"]]; members[$at["addr"]]; next }
        $1 == "primary" && $at["status"] ~ /^UP/ { has_leader = 1 }
        END { for (member in members) if (!has_leader && ("primary", member) in down && ("replicas", member) in down) print member }'
}

# PID: a worker with the same master, which was started before the current one.
is_old_worker() {
    awk 'NR == 1 { master = $4; start = $22 } NR == 2 { is_old = $4 == master && $22 < start } END { exit !is_old }' "/proc/$current/stat" "/proc/$1/stat" 2>/dev/null
}

# PID ADDRESS:PORT. A member that has shut down has closed its connections itself.
is_connected() { ! command -v ss >/dev/null || ss -Htnp state established dst "$2" | grep -q "pid=$1,"; }

while sleep 1; do
    list_processes
    [ "$count" -gt 2 ] || continue
    for member in $(lost_members); do
        current=$(haproxy_command "$socket" 'show info' | sed -n 's/^Pid: //p')
        for pid in $processes; do
            if [ -n "$current" ] && is_old_worker "$pid" && is_connected "$pid" "$member"; then
                echo "terminating the old HAProxy process $pid, because it is connected to $member, which is not the leader"
                kill -TERM "$pid"
            fi
        done
    done
done
