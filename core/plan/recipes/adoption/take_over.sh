# shellcheck shell=sh
# WHAT OLD NEW BIN UNIT CONFIG STATE ROLE STANDBYS STAGED: see take_over_recipe.cpp. WHAT is "check" or "do".
# STAGED is the path of Howdah's pgBackRest configuration, or empty.
#
# Until the data have their new name, nothing keeps the old server from starting with its host; and Patroni does not start before that, or it would make an
# empty cluster. STATE is root's, and has what templates/give-back needs; its file "open" says that this has yet to come to its end.
. core/resource/scripts/originals.sh
. core/plan/recipes/adoption/old_patroni.sh
. core/facts/postgres/base_settings.sh
. core/tools/scripts/safe_paths.sh
what=$1 old=$2 new=$3 bin=$4 patroni=$5 config=$6 state=$7 role=$8 standbys=$9 staged=${10}

further_obstacles() {
    [ "$programs" = "$(readlink -f "$bin")" ] ||
        obstacle "the server runs the binaries in $programs, but the cluster uses those in $bin" "restart the server with the cluster's binaries, or set packages.repository to the vendor's build"
    above=${new%/*}
    until [ -e "$above/" ]; do above=${above%/*}; done
    [ "$(stat -c %m "$old")" = "$(stat -c %m "$above/")" ] ||
        obstacle "$old and $new are on different mounts, so the data directory cannot be renamed" 'set postgres.data_parent to a directory on the same mount as the data directory'
    [ ! -e "$new" ] || obstacle "$new already exists" 'check its contents, then move it aside'
    [ "$(sql "SELECT CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END")" = "$role" ] || obstacle "the server is no longer a $role" 'plan again'
    [ "$role" = primary ] || [ -s "$state/primary-settings" ] ||
        obstacle "the configuration of the primary could not be read" 'check that the primary accepts connections, and deploy again'
    [ "$(sql "SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT temporary")" -le "$standbys" ] ||
        obstacle 'the server has more physical replication slots than there are standbys to adopt, and Patroni would drop the extra slots' 'drop the extra slots, or add their standbys to the project'
    [ -z "$manager" ] || [ "$(old_patronictl list -f tsv | sed 1d | wc -l)" -le $((standbys + 1)) ] ||
        obstacle 'the old Patroni cluster has members that are not being adopted and could be promoted, causing split-brain' 'add those members to the project, or stop and disable Patroni on them'
}

check() {
    found=$(
        set -e
        real=$(readlink -f "$old")
        [ "$real" = "$old" ] || { obstacle "$old contains a symbolic link" "set adopt to $real in the project" && exit; }
        meet "$old" || { obstacle "no server is running in $old" 'start the server as usual' && exit; }
        can_be_asked "$old" || exit 0
        obstacles "$old"
        further_obstacles
    )
    [ -z "$found" ] || { echo "$found" >&2 && exit 1; }
}

remember() {
    install -d -m 0700 "$state"
    # A give-back removes "role" and leaves "unit". Backups from before it cannot be rolled forward.
    if [ "$role" = primary ] && [ -e "$state/unit" ] && [ ! -e "$state/role" ]; then date +%s >"$state/adopted-again"; fi
    sql "$base_settings_sql" >"$state/settings"
    # pg_read_file would reject bytes that are invalid in the server's encoding.
    ident=$(sql 'SHOW ident_file')
    { [ ! -e "$ident" ] || as_postgres cat "$ident"; } >"$state/ident"
    sql "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT temporary" >"$state/slots"
    # shellcheck disable=SC2016
    as_postgres sh -c 'cd "$1" && ls -d *.conf *.signal postmaster.opts 2>/dev/null | tar -c -T -' files "$old" >"$state/files.tar"
    # One that was started by hand stands in the unit of a login, or of cron.
    unit=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "/proc/$pid/cgroup" | head -n 1)
    [ -n "$unit" ] && [ "$(systemctl show -p MainPID --value "$unit")" = "$pid" ] || unit=
    unit=${manager:-$unit}
    echo "$unit" >"$state/unit"
    { [ -z "$manager" ] || printf '%s\n' "$manager_ctl" "$manager_file" "$(patroni_says scope)" "$(patroni_says name)"; } >"$state/patroni"
    { [ -z "$unit" ] || systemctl is-enabled "$unit" || :; } >"$state/enabled"
    start=$(dirname "$(sql 'SHOW config_file')")/start.conf
    as_postgres grep -qs '^auto' "$start" || start=
    echo "$start" >"$state/start-file"
    echo "$role" >"$state/role"
    touch "$state/open"
    sync "$state" "$state"/*
}

# In a pause the other members elect nobody, and follow this server as plain standbys. Without its data the old Patroni must never start again, whoever
# enables it: it would make new ones.
dismiss_patroni() {
    install -d "/etc/systemd/system/$manager.d" &&
        printf '# Written by Howdah, which has adopted this data directory.\n[Unit]\nConditionPathExists=%s/PG_VERSION\n' "$old" >"/etc/systemd/system/$manager.d/howdah-taken-over.conf" &&
        sync "/etc/systemd/system/$manager.d" "/etc/systemd/system/$manager.d"/* && systemctl daemon-reload &&
        old_patronictl edit-config --force --quiet --set pause=true
}

stop_old() {
    sql CHECKPOINT # what is written now, need not be while nobody is served
    [ -z "$manager" ] || dismiss_patroni || return
    [ -z "$unit" ] || systemctl stop "$unit"
    ! meet "$old" || as_postgres "$bin/pg_ctl" -D "$old" -m fast -t 3600 stop
    if ! as_postgres env LC_ALL=C "$bin/pg_controldata" -D "$old" | grep -q '^Database cluster state: *shut down'; then
        echo "the server in $old did not shut down cleanly, or another server is using that directory" >&2
        return 1
    fi
    [ "$role" = standby ] || [ ! -e "$old/standby.signal" ] || { echo "the server in $old is no longer the primary" >&2 && return 1; }
}

# FILE: of the new data directory, from standard input. It may have been a link into /etc.
lay() {
    # shellcheck disable=SC2016
    as_postgres sh -ec 'umask 077; cat >"$1.new"; sync "$1.new"; mv -T "$1.new" "$1"' lay "$new/$1"
}

if [ -e "$old/PG_VERSION" ]; then
    # In its pause, the old Patroni starts no server after a boot.
    if meet_patroni "$old" && [ "$role" = standby ] && [ -e "$old/standby.signal" ] && ! meet "$old"; then
        [ "$what" != check ] || exit 0
        old_patronictl restart --force "$(patroni_says scope)" "$(patroni_says name)"
    fi
    check
    [ "$what" != check ] || exit 0
    run_patronictl 60 "$config" list >/dev/null # Patroni is there, and gets into etcd
    systemctl daemon-reload
    meet "$old"
    remember
    if ! stop_old || ! rename_between_parents "$old" "$new"; then
        /usr/local/sbin/howdah-give-back
        exit 1
    fi
    sync "${new%/*}"
fi
[ "$what" != check ] && [ -e "$state/open" ] || exit 0
[ -e "$new/PG_VERSION" ] || { echo "neither $old nor $new contains a data directory" >&2 && exit 1; }
if ! systemctl -q is-active "$patroni"; then
    as_postgres rm -f "$new/patroni.dynamic.json" # an old Patroni's copy of its DCS, which the new one would take for its own
    if [ -e "$staged" ]; then
        keep_original /etc/pgbackrest.conf
        record_written /etc/pgbackrest.conf "$staged"
        mv -fT "$staged" /etc/pgbackrest.conf
        sync /etc
    fi
    # A standby gets the primary's configuration: with its own, it would behave differently after a promotion.
    if [ "$role" = standby ] && [ -s "$state/primary-settings" ]; then from=$state/primary-; else from=$state/; fi
    lay postgresql.base.conf <"${from}settings"
    lay pg_ident.conf <"${from}ident"
    for file in postgresql.auto.conf pg_hba.conf; do lay "$file" </dev/null; done
    echo "include 'postgresql.base.conf'" | lay postgresql.conf
fi
systemctl start "$patroni"
read -r unit <"$state/unit"
read -r start <"$state/start-file"
[ -z "$start" ] || as_postgres sed -i 's/^auto/manual/' "$start"
! grep -qx enabled "$state/enabled" || systemctl disable --no-reload "$unit"
systemctl enable "$patroni"
sync /etc/systemd/system/multi-user.target.wants
rm "$state/open"
