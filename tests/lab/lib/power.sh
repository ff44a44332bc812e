# shellcheck shell=bash
# Power of a host: on, off as if the cable were pulled, and what state it is in.
# SPDX-License-Identifier: MIT

host_leader() { process_of "$HOSTS/$1/leader.record"; }

# off, on, cut, or broken (a crashed run left half of it)
host_state() {
    local dir=$HOSTS/$1 leader=no supervisor=no
    ! process_alive "$dir/leader.record" || leader=yes
    ! process_alive "$dir/supervisor.record" || supervisor=yes
    case $leader$supervisor in
        nono) printf off ;;
        # Between the end of one boot and the next there is a supervisor alone.
        noyes) printf rebooting ;;
        yesno) printf broken ;;
        *) if network_is_cut "$1"; then printf cut; else printf on; fi ;;
    esac
}

host_boot() {
    local name=$1 dir=$HOSTS/$1 loops
    host_attach "$name"
    if host_is_vm "$name"; then vm_boot "$name" && return; fi
    mapfile -t loops < <(host_loops "$name")
    host_limit_udev "$name" "${loops[@]}"
    rm -f "$dir/leader.record" "$dir/off"
    # A session of its own, and no inherited lock: it outlives the command that starts it.
    setsid bash "$LAB_SOURCE/files/supervise" "$LAB_SOURCE" "$name" "$dir" "$LAB_BRIDGE" "$(network_device "$name")" "${loops[@]}" \
        </dev/null >>"$dir/console.log" 2>&1 9>&- &
    process_record "$dir/supervisor.record" "$!" || die "$name: the supervisor did not start; see $dir/console.log"
}

# The cable first: no packet may tell the others that the host ends.
host_power_off() {
    local name=$1 dir=$HOSTS/$1 nspawn
    : >"$dir/off"
    ip link set dev "$(network_device "$name")" down 2>/dev/null || true
    if ! process_alive "$dir/leader.record" && nspawn=$(process_of "$dir/nspawn.record"); then
        retry 2 process_record_first "$dir/leader.record" "$nspawn" || true
    fi
    # Not nspawn but the host's first process: with it the kernel ends all the
    # others, nspawn sees it end, and the supervisor sees nspawn end.
    process_end "$dir/leader.record" KILL
    retry 3 process_gone "$dir/supervisor.record" || true
    process_end "$dir/supervisor.record" KILL
    process_end "$dir/nspawn.record" KILL
    host_end_cgroups "$name"
    ip link delete dev "$(network_device "$name")" 2>/dev/null || true
}

# All at the same moment, as when a rack loses its power.
hosts_power_off() {
    local name jobs=() job
    for name in "$@"; do
        host_power_off "$name" &
        jobs+=("$!")
    done
    for job in "${jobs[@]}"; do wait "$job"; done
}

# host_data_mount NAME LOOP: the path, seen from this machine, at which the host has mounted that disk; nothing if it has not.
host_data_mount() {
    local leader target
    leader=$(host_leader "$1") || return 0
    target=$(findmnt --task "$leader" --noheadings --first-only --output TARGET --source "$2") || return 0
    printf '/proc/%s/root%s' "$leader" "$target"
}

# hosts_power_off_lossy OPTION NAME...: OPTION is empty, or -f to write the filesystem log first.
# The kernel syncs a filesystem when its last user ends. An open directory postpones that until the filesystem (XFS or ext4) has been shut
# down. The host is off by then, so none of its processes sees an I/O error.
hosts_power_off_lossy() {
    local option=$1 name loop path descriptor descriptors=()
    shift
    command -v xfs_io >/dev/null || die "kill requires xfs_io; run tests/lab/install-deps"
    for name in "$@"; do
        for loop in $(host_loops "$name"); do
            path=$(host_data_mount "$name" "$loop")
            [ -n "$path" ] || continue
            exec {descriptor}<"$path"
            # Never shut down any other filesystem.
            [ "$(stat -L -c %d "/proc/self/fd/$descriptor")" = "$(stat -c %r "$loop")" ] ||
                die "$name: another filesystem is mounted over its data disk; no host was powered off"
            descriptors+=("$descriptor")
        done
    done
    hosts_power_off "$@"
    for descriptor in "${descriptors[@]}"; do
        xfs_io -x -c "shutdown $option" "/proc/self/fd/$descriptor" || die "could not shut down the filesystem of a data disk; its data was synced"
        exec {descriptor}<&-
    done
}

# The groups bear the lab's name and were made for this host alone: whatever is
# left in them fell out of the records, and belongs to the host.
host_end_cgroups() {
    local dir
    for dir in "${LAB_HIERARCHIES[@]}"; do
        [ -d "$dir/$LAB_GROUP/$1" ] || continue
        [ ! -e "$dir/$LAB_GROUP/$1/cgroup.kill" ] || printf 1 >"$dir/$LAB_GROUP/$1/cgroup.kill"
        retry 5 cgroup_remove "$dir/$LAB_GROUP/$1" || true
        rmdir "$dir/$LAB_GROUP" 2>/dev/null || true
    done
}

cgroup_remove() {
    find "$1" -depth -type d -exec rmdir {} \; 2>/dev/null || true
    [ ! -d "$1" ]
}

host_says_ssh() {
    local line=
    # shellcheck disable=SC2016
    line=$(timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/22" && IFS= read -r -t 2 line <&3 && printf %s "$line"' \
        "$(host_address "$1")" 2>/dev/null) || return 1
    [[ $line == SSH-* ]]
}

host_inside() {
    local leader
    leader=$(host_leader "$1") || return 1
    if host_is_vm "$1"; then
        vm_inside "$@"
        return
    fi
    shift
    # A shutdown sends SIGSTOP to every process of the host. A forking nsenter would stop too, for good, and block the reboot.
    # Only the children of this shell are in the host's PID namespace, so the command must not run as a builtin.
    nsenter --target "$leader" --all --no-fork -- /bin/sh -c '(exec "$@"); exit' lab "$@"
}

host_is_settled() {
    local state
    # Logins would slow down the boot of a virtual machine, and it can wait a long time for a disk.
    if host_is_vm "$1"; then
        host_says_ssh "$1" && vm_inside "$1" true </dev/null 2>/dev/null
        return
    fi
    state=$(host_inside "$1" systemctl is-system-running 2>/dev/null) || true
    case $state in running | degraded) return 0 ;; *) return 1 ;; esac
}

host_wait() {
    local name=$1 limit=120
    if [ "$(host_state "$name")" = cut ]; then return 0; fi
    ! host_is_vm "$name" || limit=400
    retry "$limit" host_is_settled "$name" || die "$name is not up after $limit s ($(host_state "$name")); see: lab log $name"
    if [ "$name" = "$LAB_S3_HOST" ]; then
        retry 30 s3_answers || die "the object store does not answer; see: lab ssh s3 journalctl -u s3-store -u haproxy"
    else
        retry 30 host_says_ssh "$name" || die "$name: no ssh on $(host_address "$name")"
    fi
    if [ "$name" = "$LAB_STORES" ]; then stores_wait; fi
    say "$name is up at $(host_address "$name")"
}
