# shellcheck shell=sh
# shellcheck disable=SC2154 # the variables come from the head
# shellcheck disable=SC2317,SC2329 # with_LIST and job call functions by name
# shellcheck disable=SC2015 # "A && B || continue" continues in both cases, as it should
#
# Howdah's fact script: what a host IS, in one round trip. It changes nothing; its one trace, a directory under /run for the
# answers of slow services, is gone when it ends. In a polling shell it also uses that shell's directory; see resident.sh.
#
# fact_script.cpp puts a head before it: candidates, upgrades, bin_dir, rest_port, etcd_port, postgres_port, password_roles, stanza, tls, live,
# only_patroni, foreign, history, proxies, proxy_cluster, time_sync, firewall, firewalld_policy, recovery, scope, etcd_data, check_databases, check_repository,
# virtual_ip, virtual_router_id, virtual_ip_cluster, wanted_databases (a condition on pg_database),
# patroni_unit, etcd_unit, lock_directory, state_directory, measure_data, and a function with_LIST for each list of the request, which runs its arguments with the entries appended.
# This file is enough for only_patroni, the most frequent poll. all_facts.sh adds the other parts.
#
# Output: noise, then "howdah-facts 1 MARK", then sections "== MARK NAME" with bytes up to the next one, "== MARK end" last.
# MARK is made here and known to nobody else, so no tool's output and no file's content is taken for a frame.
# Names and contents that may hold anything are separated by NUL; a tool that is missing leaves its section out.

. core/tools/scripts/find_psql.sh
. core/facts/live/patroni_api.sh
. core/facts/live/operations.sh

have() { command -v "$1" >/dev/null 2>&1; }

frame() { printf '\n== %s %s\n' "$mark" "$1"; }

# SECONDS COMMAND…: for whatever may wait on a dead disk, a hung NFS server or a service.
bounded() {
    if have timeout; then
        timeout -k 1 "$@"
    else
        shift
        "$@"
    fi
}

# NAME ENTRIES…: a section of NUL-separated entries.
list() {
    frame "$1"
    shift
    [ $# -eq 0 ] || printf '%s\0' "$@"
}

# KEY FILE: its first line, without starting a process.
first_line() {
    # shellcheck disable=SC2094
    if [ -r "$2" ] && read -r line <"$2"; then
        printf '%s=%s\n' "$1" "$line"
    fi
} 2>/dev/null

# Not by %3N: some builds of date take it for something else.
clock() {
    now=$(date +%s%N)
    [ ${#now} -ne 19 ] || now=${now%??????}
    printf '%s=%s\n' "$1" "$now"
}

# ---- the host itself

host() {
    frame host
    clock clock
    first_line hostname /proc/sys/kernel/hostname
    first_line machine-id /etc/machine-id
    first_line boot-id /proc/sys/kernel/random/boot_id
    first_line memory /proc/meminfo
    first_line memory-limit /sys/fs/cgroup/memory.max
    first_line memory-limit /sys/fs/cgroup/memory/memory.limit_in_bytes
    [ ! -e /run/systemd/timesync/synchronized ] || printf 'time-synchronized=yes\n'
    if [ "$live" = 0 ]; then
        machine
        package_manager
        if have locale; then
            frame locales
            locale -a
        fi
        frame addresses
        if have ip; then ip -o addr show; else hostname -I; fi
    fi
    if [ "$only_patroni" = 0 ] && [ -r /etc/os-release ]; then
        frame os-release
        cat /etc/os-release
    fi
    if [ "$live$only_patroni" = 10 ] && [ "$rest_port" != 0 ]; then
        frame load
        grep -hE '^(cpu |Mem(Total|Available):| *[0-9]+ +[0-9]+ )' /proc/stat /proc/meminfo /proc/diskstats
    fi
}

# Asks over D-Bus and may have to start systemd-timedated for it: only where timesyncd has not said so, and beside the rest.
time_synchronized() {
    [ ! -e /run/systemd/timesync/synchronized ] && have timedatectl || return
    job time-synchronized cached_line time-synchronized 900 bounded 3 timedatectl show -p NTPSynchronized --value
}

machine() {
    printf 'architecture='
    if have dpkg; then dpkg --print-architecture; else uname -m; fi
    printf 'cores='
    nproc
    if have systemd-detect-virt; then
        printf 'container='
        systemd-detect-virt -c
    elif [ -e /run/.containerenv ] || [ -e /.dockerenv ]; then
        printf 'container=yes\n'
    fi
    # The second takes half a second and more, so it is asked only where the sources are asked, too.
    if reboot_required || { [ "$candidates" = 1 ] && dnf_wants_reboot; }; then printf 'reboot-required=yes\n'; fi
    # Which of two hosts sorts a text as the other does: their C library says so.
    ! have getconf || printf 'libc=%s\n' "$(getconf GNU_LIBC_VERSION)"
    first_line nonlocal-bind /proc/sys/net/ipv4/ip_nonlocal_bind
    first_line nonlocal-bind /proc/sys/net/ipv6/ip_nonlocal_bind
    if [ -r /sys/fs/selinux/enforce ]; then
        printf 'selinux=%s\n' "$(cat /sys/fs/selinux/enforce)"
        [ ! -e /sys/fs/selinux/booleans/haproxy_connect_any ] ||
            printf 'selinux-haproxy=%s\n' "$(cat /sys/fs/selinux/booleans/haproxy_connect_any)"
    fi
}

package_manager() {
    if have apt-get; then
        printf 'package-manager=apt\n'
    elif have dnf; then
        printf 'package-manager=dnf\n'
    fi

    # dpkg, apt and rpm lock with fcntl, which flock(1) cannot see. The kernel lists the holders; a holder that has one
    # of the lock files open is the one. Inode numbers would not do: an overlay shows other ones than the kernel lists.
    set --
    while read -r _ kind _ access pid _; do
        case $kind/$access/$pid in
        POSIX/WRITE/[1-9]*) set -- "$@" "$pid" ;;
        esac
    done </proc/locks
    for pid; do
        [ "$pid" != "${checked-}" ] || continue
        checked=$pid
        for open in $(readlink "/proc/$pid/fd/"*); do
            case $open in
            /var/lib/dpkg/lock | /var/lib/dpkg/lock-frontend | /var/lib/apt/lists/lock | /var/cache/apt/archives/lock | \
                /var/lib/rpm/.rpm.lock | /usr/lib/sysimage/rpm/.rpm.lock)
                locked "$pid"
                return
                ;;
            esac
        done
    done
    for file in /var/lib/dnf/*_lock.pid /var/cache/dnf/*_lock.pid; do
        if [ -r "$file" ] && read -r pid <"$file" && [ -d "/proc/$pid" ]; then
            locked "$pid"
            return
        fi
    done
} 2>/dev/null

locked() {
    name=
    read -r name <"/proc/$1/comm"
    printf 'package-lock=%s (process %s)\n' "${name:-?}" "$1"
}

# PACKAGE…: a plan reports a package that no source offers, or whose version is too old, so it needs the candidates until all are installed.
plan_needs_candidates() {
    [ "$live" = 0 ] && have apt-cache || return
    for name; do
        case $name in
        prometheus* | pgbouncer) ;;
        patroni) [ "$rest_port" != 0 ] || continue ;;
        pgbackrest) [ -n "$stanza" ] || continue ;;
        *) continue ;;
        esac
        dpkg-query -s "$name" >/dev/null || return 0
    done
    return 1
}

packages() {
    [ "$live$#" != 10 ] || return
    # shellcheck disable=SC2016 # dpkg-query's own fields
    if have dpkg-query; then
        frame packages
        dpkg-query -W -f '${db:Status-Abbrev}\t${binary:Package}\t${Version}\n' "$@" 'postgresql-[0-9]*'
    elif have rpm; then
        frame packages
        [ $# -eq 0 ] || rpm -q --qf 'ii\t%{NAME}\t%{EVR}\n' "$@"
        # The package of PostGIS has another name in each release, and provides this one.
        for name; do
            case $name in postgis3_*) ;; *) continue ;; esac
            real=$(rpm -q --whatprovides --qf '%{NAME}\n' "$name") || continue
            rpm -q --qf "ii\t$name\t%{EVR}\nii\t%{NAME}\t%{EVR}\n" "$real"
            set -- "$@" "$real"
        done
        rpm -qa --qf 'ii\t%{NAME}\t%{EVR}\n' 'postgresql*-server' '*_[0-9][0-9]'
        # The file that the package brings has proxies in it, which nobody wants as long as nobody has touched it.
        if [ "$proxies" = 1 ] && changed=$(rpm -V --nodeps haproxy; rpm -q haproxy >/dev/null); then
            case $changed in *' /etc/haproxy/haproxy.cfg'*) ;; *) list untouched /etc/haproxy/haproxy.cfg ;; esac
        fi
    fi
    [ "$upgrades" = 0 ] || job upgrades count_upgrades
    { [ "$candidates" = 1 ] || plan_needs_candidates "$@"; } && [ $# -ne 0 ] || return
    if have apt-cache; then
        # shellcheck disable=SC2016,SC2046 # dpkg-query's own field; a list of names
        job candidates-apt apt-cache policy "$@" $(dpkg-query -W -f '${Package} ' 'postgresql-[0-9][0-9]-*')
        job package-lists has_all_package_lists
    elif have dnf; then
        # Only what is newer than what is installed: what else there is, the check asks dnf itself.
        job candidates-dnf bounded 60 dnf -q -C repoquery --upgrades --latest-limit=1 --qf '%{name}\t%{evr}\n' "$@" '*_[0-9][0-9]'
    fi
} 2>/dev/null

# shellcheck disable=SC3013 # dash and bash have -nt
watched_packages() {
    [ $# -gt 0 ] || return
    for changed in /var/lib/dpkg/status /var/lib/apt/lists /var/lib/dnf/history.sqlite; do
        [ ! -d "$shell_dir" ] || [ ! "$changed" -nt "$shell_dir/security-updates" ] || true >"$shell_dir/security-updates"
    done
    job security-updates cached_line security-updates 900 security_updates "$@"
}

# What a deployment has brought to a host that reaches no source of packages.
carried() {
    [ "$live" = 0 ] && [ -d /var/lib/howdah/packages ] || return
    frame carried
    find /var/lib/howdah/packages -type f -printf '%s\t%P\n'
}

# Simulated: no lock is taken, and nothing is fetched.
count_upgrades() {
    if have apt-get; then
        bounded 20 apt-get -s -q -o Debug::NoLocking=true dist-upgrade | grep -cE '^(Inst|Remv) '
    elif have dnf; then
        bounded 60 dnf -q check-update | grep -cE '^[^ ]+\.[^ ]+ +[^ ]+ +[^ ]+$'
    fi
}

# Whoever keeps the time, by patterns: they match what is loaded, and for a name systemd searches its disks. One is a name all the same, which
# always gets an answer: silence means a systemd that hangs.
units() {
    list unit-names "$@"
    [ -d /run/systemd/system ] && have systemctl || return
    frame units
    {
        errors=$(
            TZ=UTC bounded 20 systemctl show --no-pager \
                -p Names,LoadState,ActiveState,SubState,UnitFileState,FragmentPath,NeedDaemonReload,ActiveEnterTimestamp,NextElapseUSecRealtime -- "$@" \
                systemd-timesyncd.service 'chrony*.service' '*ntp*.service' 2>&1 >&3
        )
        case $? in 124 | 137) errors='no answer within 20 s' ;; esac
    } 3>&1
    frame units-errors
    printf '%s\n' "$errors"
}

users() {
    frame users
    [ $# -eq 0 ] || getent passwd "$@"
}

# ---- files

# SECTION TEST PATHS…: metadata as records of nine entries, and the content of those that pass the test: all by one process, line by line.
look_at() {
    section=$1
    wanted="$2 -size -1048577c -readable"
    shift 2
    list "$section-asked" "$@"
    [ $# -gt 0 ] || return
    frame "$section"
    limit=$((patience * 3)) # without its files nothing is known of a host
    # shellcheck disable=SC2086 # wanted is a list of words
    {
        errors=$(
            bounded "$limit" find "$@" -maxdepth 0 -printf '%p\0%y\0%m\0%u\0%g\0%s\0%l\0' \
                \( -empty -printf 'empty\0' -o -printf '\0' \) \( $wanted -printf '.\0' -o -printf '!\0' \) 2>&1 >&3
        )
        status=$?
        if [ "$status" -le 1 ] && [ "${wanted%% *}" != -false ]; then
            frame "$section-content"
            bounded "$limit" find "$@" -maxdepth 0 $wanted -exec grep -abHZ '' {} + 2>/dev/null
            status=$?
        fi
        case $status in 124 | 137) errors="howdah-no-answer no answer within $limit s" ;; esac
    } 3>&1
    frame "$section-errors"
    printf '%s\n' "$errors"
}

# ---- the whole

directory_sizes() {
    [ $# -gt 0 ] || return 0
    measures=yes
    job directory-sizes bounded 5 du -sxb -- "$@"
}

# SECTION COMMAND…: beside the rest where there is room for its output, else at once.
job() {
    if [ -z "$room" ]; then
        room=$(mktemp -d /run/howdah-facts.XXXXXX 2>/dev/null || mktemp -d 2>/dev/null) || room=/nowhere
    fi
    section=$1
    shift
    if [ -d "$room" ]; then
        frame "$section" >"$room/$section.frame"
        "$@" >"$room/$section" 2>/dev/null 7>&- & # 7: see open_resident
    else
        frame "$section"
        "$@" 2>/dev/null
    fi
}

answers() {
    [ -d "$room" ] || return
    wait
    set --
    for answer in "$room"/*.frame; do
        [ ! -s "${answer%.frame}" ] || set -- "$@" "$answer" "${answer%.frame}"
    done
    [ $# -eq 0 ] || cat "$@"
}

clear_room() {
    [ ! -d "$room" ] || rm -rf "$room"
}

main() {
    set +eu
    cd / || exit
    umask 077
    export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    unset POSIXLY_CORRECT IFS LISTEN_FDS
    find_psql "$bin_dir"
    room=
    trap clear_room EXIT
    trap 'exit 1' HUP INT TERM PIPE
    read -r mark </proc/sys/kernel/random/uuid || mark=$$-$(date +%s%N)
    printf '\nhowdah-facts 1 %s\n' "$mark"

    host 2>/dev/null
    live_runs # again at the end, because a run may begin or end meanwhile
    # First those that are answered while the rest goes on.
    listeners
    patroni
    [ "$only_patroni" = 1 ] || the_rest
    answers
    resident_answers
    unfinished_runs
    live_runs
    frame clock
    clock clock
    frame end
    exit 0
}

stable_facts() {
    replaced_code
    with_units units
    with_checked_units unit_faults_section
    with_packages packages
    # What a deployment may have to change, and nobody can ask for by name. apt reads no file whose name has other characters than these.
    set --
    if [ "$live" = 0 ]; then
        # shellcheck disable=SC2046
        set -- $(grep -lsF apt.postgresql.org /etc/apt/sources.list /etc/apt/sources.list.d/[0-9A-Za-z_.-]*)
        for file in /etc/yum.repos.d/*.repo /etc/dnf/modules.d/postgresql.module /etc/postgresql/*/*/start.conf; do
            case $file in /etc/postgresql/*) [ "$postgres_port" -ne 0 ] || continue ;; esac
            [ ! -f "$file" ] || set -- "$@" "$file"
        done
        # The other HAProxy and PgBouncer instances of a load balancer.
        for file in /etc/haproxy/haproxy_*.cfg /etc/haproxy/conf.d/*.cfg /etc/pgbouncer_*/primary.ini /etc/pgbouncer_*/replica.ini; do
            [ "$proxies" = 1 ] && [ -f "$file" ] && [ "$file" != "/etc/haproxy/haproxy_$proxy_cluster.cfg" ] || continue
            set -- "$@" "$file"
        done
    fi
    with_files look_at files '-type f' "$@"
    with_directories look_at directories -false
    [ "$recovery" = 1 ] || with_data_directories control_data
}

the_rest() {
    with_links links
    with_poolers poolers
    services
    migration
    other_servers
    [ "$time_sync" = 0 ] || time_synchronized
    with_watched_packages watched_packages
    firewalls
    network
    cached_sections stable_facts
    with_users users
    # Whoever watches a host asks every few seconds: what seldom changes, and what opens each of its disks, is left out.
    carried
    [ "$live" != 0 ] || devices
    mounts
    measures=
    with_measured directory_sizes
    [ "$live" != 0 ] || [ "$postgres_port$measures" = 0 ] || with_directories job extents extents
    if [ "$recovery" = 0 ]; then
        with_data_directories old_copies
        [ -z "$measure_data" ] || with_data_directories job data-parts bounded 15 sh -c "$measure_data" sh
    else
        with_data_directories with_kept control_data
        with_data_directories with_kept wal_ends
        with_data_directories recovering
        with_data_directories working_copies
        etcd_store
    fi
}

main </dev/null
