# shellcheck shell=sh
# A Patroni of somebody else that runs the server which is taken over. It is spoken to by its own patronictl alone, so that neither its kind of DCS matters, nor
# does a password of it leave the host.
. core/plan/recipes/adoption/old_server.sh
. core/tools/scripts/patronictl.sh

# KEY: its first value in that Patroni's file, which may be a link of postgres.
patroni_says() {
    as_postgres sed -n "s/^$1:[[:space:]]*[\"']\{0,1\}\([^\"'#[:space:]]*\).*/\1/p" "$manager_file" 2>/dev/null | head -n 1
}

# DATA: sets manager, which is the unit, with its file and its patronictl; fails, and leaves it empty, where no Patroni of a unit has these data.
meet_patroni() {
    # shellcheck disable=SC2013 # numbers
    for process in $(grep -lsxE 'patroni|python[0-9.]*' /proc/[0-9]*/comm | cut -d / -f 3); do
        words=$(tr '\0' '\n' 2>/dev/null <"/proc/$process/cmdline" | grep -A 1 '^/.*/patroni$') || continue
        manager_ctl=$(echo "$words" | sed -n 1p)ctl
        manager_file=$(echo "$words" | sed -n 2p)
        manager=$(sed -n 's|.*/system.slice/\(.*/\)\{0,1\}\([^/]*\.service\)$|\2|p' "/proc/$process/cgroup" | head -n 1)
        if [ -z "$manager" ] || [ "$(systemctl show -p MainPID --value "$manager")" != "$process" ]; then continue; fi
        if [ -z "$(patroni_says scope)" ] || [ -z "$(patroni_says name)" ]; then continue; fi
        [ "$(readlink -f "$(patroni_says ' *data_dir')")" != "$1" ] || return 0
    done
    manager='' manager_file='' manager_ctl=''
    return 1
}

patronictl_wrapper=as_postgres
old_patronictl() (
    patronictl=$manager_ctl
    run_patronictl 60 "$manager_file" "$@" </dev/null
)

# DATA: the names of the keys with which Patroni 5 configures the members of one role.
role_specific_keys() {
    as_postgres grep -hsv '^[[:space:]]*#' "$manager_file" "$1/patroni.dynamic.json" |
        grep -owE '(parameters|pg_hba|pg_ident|pg_hosts)_(primary|replica|standby_leader)' | sort -u
}

# A line for each thing that would not survive it.
patroni_obstacles() {
    if [ -z "$manager" ]; then
        ! grep -qsx patroni /proc/[0-9]*/comm ||
            obstacle 'Patroni is running on this host, but Howdah cannot determine whether it manages this server' 'start Patroni from a systemd unit, with a single configuration file that sets scope, name and data_dir'
        return 0
    fi
    [ -n "$(old_patronictl list -f tsv 2>/dev/null | sed 1d)" ] ||
        obstacle "$manager_ctl -c $manager_file list shows no members" 'repair that Patroni cluster first: only a healthy cluster can be adopted'
    ! as_postgres grep -q '^citus:' "$manager_file" || obstacle 'this server is part of a Citus cluster' 'keep it under its current Patroni: Howdah does not support Citus groups'
    grep -hsxE 'vip-manager|confd|consul-template' /proc/[0-9]*/comm | sort -u | while read -r reader; do
        obstacle "$reader looks up the leader in the old DCS, which will have no leader after the adoption" 'point the clients at all members or at a load balancer, then stop that service'
    done
}
