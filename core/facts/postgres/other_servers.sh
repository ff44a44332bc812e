# shellcheck shell=sh
# shellcheck disable=SC2154 # the variables come from the head
# shellcheck disable=SC2317,SC2329 # with_LIST and job call functions by name
# shellcheck disable=SC3013 # -ef: the shells of Debian and its relatives have it
#
# The part of Howdah's fact script that looks for PostgreSQL servers of somebody else; facts.sh, which includes it, says how both work.
. core/tools/scripts/psql.sh

# DIRECTORY DATA-DIRECTORIES…: which of these it is, else where it leads.
known_directory() {
    link=$1
    shift
    for dir; do
        [ ! "$link" -ef "$dir" ] || { printf '%s' "$dir" && return; }
    done
    readlink "$link"
}

# The unit of each listening process, and the directory in which the one on PostgreSQL's port runs.
port_holders() {
    frame port-holders
    while read -r first _ _ at _ who; do
        case $first/$who in LISTEN/*pid=*) ;; *) continue ;; esac
        pid=${who#*pid=}
        pid=${pid%%[!0-9]*}
        unit_of "$pid"
        runs_in=
        [ "${at##*:}" != "$postgres_port" ] || runs_in=$(with_data_directories known_directory "/proc/$pid/cwd")
        printf '%s\0%s\0%s\0' "$pid" "$runs_in" "$unit"
    done <<END
$listening
END
} 2>/dev/null

# DIRECTORY DATA-DIRECTORIES…: is it one of these, or were none asked for?
is_asked_for() {
    served=$1
    shift
    [ $# -gt 0 ] || return 0
    for asked; do # whoever calls has a "dir" of its own
        [ ! "$served" -ef "$asked" ] || return 0
    done
    return 1
}

# SOCKET: Debian's own server may have the port, and its answers are none of the cluster's. The second line of the lock is the data directory.
is_own_socket() {
    { read -r _ && IFS= read -r served; } <"$1.lock" || return 0
    with_data_directories is_asked_for "$served"
} 2>/dev/null

# SETTING FILES…: as the last one says it that has it.
setting() {
    name=$1
    shift
    value="s/^[[:space:]]*${name}[[:space:]=][[:space:]=]*"
    sed -n -e "$value'\([^']*\)'.*/\1/p;t" -e "$value\([^#[:space:]]*\).*/\1/p" "$@" | tail -n 1
}

# DATA-DIRECTORY: numbers from 16384 on are of what people have made: databases, tables, tablespaces.
holds_data() {
    bounded "$patience" find "$1/base" "$1/pg_tblspc" -regextype posix-extended \
        -regex '.*/(1638[4-9]|1639[0-9]|16[4-9][0-9]{2}|1[7-9][0-9]{3}|[2-9][0-9]{4}|[0-9]{6,})([._].*)?' -print -quit | grep -q .
}

# DATA-DIRECTORY VERSION: the databases of a server that runs. The lines of its postmaster.pid: process, directory, start, port, socket.
databases_of() (
    owner=$(stat -c %U "$1") && socket=$(sed -n 5p "$1/postmaster.pid") && [ "$owner" != root ] && [ -n "$socket" ] || return
    as_owner() { runuser -u "$owner" -- timeout -k 1 "$patience" "$@"; }
    psql=/usr/lib/postgresql/$2/bin/psql psql_wrapper=as_owner
    run_psql -h "$socket" -p "$port" -d postgres -c \
        "SELECT string_agg(datname, ', ' ORDER BY datname) FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'" </dev/null
)

# CONFIGURATIONS…: the clusters that Debian's postgresql-common knows, and which of them the host starts at boot.
packaged_clusters() {
    for conf; do
        conf=${conf%/postgresql.conf}
        name=${conf##*/}
        version=${conf%/*}
        version=${version##*/}
        case $version in *[!0-9.]*) continue ;; esac
        data=$(setting data_directory "$conf/postgresql.conf" "$conf"/conf.d/*.conf)
        case $data in -*) data=./$data ;; esac # postgres writes these files, and sed has options that run commands
        port=$(setting port "$conf/postgresql.conf" "$conf"/conf.d/*.conf "$data/postgresql.auto.conf")
        start=$(sed -n 's/^[[:space:]]*\(auto\|manual\|disabled\).*/\1/p' "$conf/start.conf" | head -n 1)
        runs='' filled='' databases=''
        if read -r pid <"$data/postmaster.pid" && [ "/proc/${pid%%[!0-9]*}/cwd" -ef "$data" ]; then
            runs=yes
            port=$(sed -n 4p "$data/postmaster.pid")
        fi
        if [ "$live" = 0 ] && holds_data "$data"; then
            filled=yes
            [ -z "$runs" ] || databases=$(databases_of "$data" "$version")
        fi
        printf '%s\0%s\0%s\0%s\0%s\0%s\0%s\0' "$version/$name" "${port:-5432}" "$data" "${start:-auto}" "$runs" "$filled" "$databases"
    done
}

other_servers() {
    port_holders
    [ "$postgres_port" -ne 0 ] || return
    set -- /etc/postgresql/*/*/postgresql.conf
    [ ! -f "$1" ] || job packaged-clusters packaged_clusters "$@"
}
