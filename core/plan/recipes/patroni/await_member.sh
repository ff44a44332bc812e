# shellcheck shell=bash
# Waits for a member by asking Patroni itself. Gives up as soon as the cause is certain: a unit
# that keeps failing, or a PostgreSQL that Patroni cannot start; the journal then says why.
#
# UNIT PORT PATH CA DATA SCOPE BIN ANEW MEMBER STALL-SECONDS [ADDRESS]: see awaitMember().
#   CA        empty without TLS
#   ANEW      which data directory may be moved aside: that of an interrupted bootstrap, that of an interrupted copy, or only such a copy
#             after Patroni ran crash recovery on it; empty for none
#   MEMBER    this member's name, if the wait also requires a leader
#   ADDRESS   of Patroni's REST API; the default is the loopback address
. core/tools/scripts/data_layout.sh
. core/tools/scripts/http.sh
. core/tools/scripts/patroni_python.sh
. core/tools/scripts/patronictl.sh
. core/tools/scripts/pgbackrest.sh
. core/tools/scripts/watch_progress.sh
http_wrapper='timeout 3' patroni_python_wrapper='timeout 10'
unit=$1 port=$2 path=$3 ca=$4 data=$5 scope=$6 bin=$7 anew=$8 member=$9 stall_seconds=${10} address=${11:-127.0.0.1}
ask() {
    answer=$(send_http "$address" "$port" "$ca" <<<"GET $1 HTTP/1.0"$'\r\n\r')
    answer=${answer//$'\r'/}
    [ -n "$answer" ]
}
restarts() { systemctl show -p NRestarts --value "$unit"; }
# What the service has said since this wait began.
listen() { told=$(journalctl -u "$unit" --since "@$began" -o cat --no-pager 2>/dev/null); }
often() { [ "$(grep -c "$1" <<<"$told")" -ge "$2" ]; }
fail() {
    echo "$1" >&2
    exit 1
}
# Patroni writes its configuration into etcd when a leader has come to be, and answers 502 as long as there is none. What people put into a
# database has numbers from 16384 on, and pgBackRest leaves its manifest there until a restore has come to its end. Each start after a power cut
# ends a WAL file, of which initdb leaves one.
nobody_ever_led() {
    ask /config 2>/dev/null && [[ ${answer%%$'\n'*} == *" 502 "* ]] || return 1
    ! find "$data/pg_wal/" -maxdepth 1 -printf '%f\n' 2>/dev/null | grep -xE '[0-9A-F]{24}' | grep -qvE '^0{7}10{15}[1-8]$' &&
        [ ! -e "$data/backup.manifest" ] &&
        ! find "$data/base" -type f -printf '%f\n' 2>/dev/null | awk -F '[._]' '$1 + 0 >= 16384 { found = 1 } END { exit !found }'
}
# Patroni takes a copy that was cut off for a leader that crashed, and recovers it by itself. Then it has written on the very timeline that it
# was copied from, as no member does that ever led, and follows nobody.
was_recovered() {
    control=$(LC_ALL=C "$bin/pg_controldata" -D "$data" 2>/dev/null) &&
        grep -qE '^Database cluster state: +(shut down|in production)$' <<<"$control" &&
        grep -qxF "START TIMELINE: $(sed -n "s/^Latest checkpoint's TimeLineID: *//p" <<<"$control")" "$data/backup_label.old" 2>/dev/null
}
# What PostgreSQL says that finds other WAL where its own went on: its data went another way than the cluster's, or are incomplete.
strayed='PANIC: .*could not locate a valid checkpoint record\|FATAL: .*is not a child of this server.s history'
# Patroni rewinds such data before it starts them, as soon as there is a leader to compare them with. It asks once in a round of its loop, and
# does not while that leader is being promoted. Half rewound they look like a copy that was recovered.
may_be_rewound() {
    [ "$path" = /health ] && often "$strayed" 1 || return 1
    if was_recovered; then
        listen
        since=${told##*valid checkpoint record}
        [[ ${since##*not a child of this server} == *'running pg_rewind from'* ]]
        return
    fi
    [ "$(grep -c "$strayed" <<<"${told##*Lock owner: None}")" -lt 3 ] || return 1
    [[ $((SECONDS - led)) -lt 180 || ${told##*Lock owner: } != None* ]] || fail "howdah-error rewind-no-leader"
}
is_in_use() {
    real=$(readlink -f "$data")
    find /proc/[0-9]*/cwd /proc/[0-9]*/fd \( -lname "$real" -o -lname "$real/*" \) -print -quit 2>/dev/null | grep -q .
}
# Is there a leader whose data Patroni would copy now? And room for it beside what is there?
can_be_copied() {
    ask /cluster 2>/dev/null || return 1
    [[ $answer != *'"pause": true'* ]] || fail "howdah-error reinit-paused"
    if [[ $answer != *'"role": "leader"'* && $answer != *'"role": "standby_leader"'* ]]; then
        [ $((SECONDS - led)) -lt 120 ] || fail "howdah-error reinit-no-leader"
        return 1
    fi
    left=$(du -sk "$data" | cut -f 1)
    [ "$left" -lt "$(df --output=avail -k "$data" | tail -n 1)" ] ||
        fail "howdah-error reinit-no-space $((left / 1024)) MiB $data"
}
# CAUSE ERROR: the data directory is unusable. ERROR is printed if it may not be moved aside.
begin_anew() {
    [ -n "$anew" ] || fail "$2"
    if [ "$anew" = bootstrap ]; then
        nobody_ever_led || fail "$2"
    else
        [ "$anew" = copy ] || was_recovered || fail "$2"
        can_be_copied || return 0
    fi
    # Whoever started this may be gone, and another run be at work here: then nobody reads this, and it ends here.
    echo "$1: reinitializing this member" || exit
    systemctl stop "$unit"
    ! is_in_use || fail "howdah-error data-in-use $data"
    if [ "$anew" = bootstrap ]; then
        printf '%s\nYes I am aware\n' "$scope" | run_patronictl 60 "/etc/patroni_$scope.yml" remove "$scope" || fail "the keys of $scope could not be removed from etcd"
    fi
    if [ -n "$(ls -A "$data" 2>/dev/null)" ]; then
        kept=$data.interrupted-$(date -u +%Y%m%dT%H%M%SZ)
        # initdb needs an empty WAL directory. If a part was never created, the data directory is renamed without the others.
        (set -e; move_data_aside "$data" "${kept#"$data"}")
        [ ! -e "$data" ] || mv -T "$data" "$kept" || exit
        echo "$data was moved aside to $kept"
    fi
    systemctl start "$unit" || exit
    anew='' failed_starts=0 began=$(date +%s)
}
# pg_rewind takes the place where the leader writes next for the end of what is to be replayed, so that a member that came back waits for
# ever where nothing is written. The account is Patroni's own, read where Patroni has it.
have_the_leader_write() {
    ask /cluster 2>/dev/null || return 0
    run_patroni_python -c "$(cat core/plan/recipes/patroni/write_on_leader.py)" "/etc/patroni_$scope.yml" "${answer#*$'\n\n'}" 2>/dev/null || true
}
# Once in five seconds.
judge_by_journal() {
    [ $((SECONDS - looked)) -ge 5 ] || return 0
    looked=$SECONDS
    listen
    # Somebody leads, by Patroni's last word: who comes after him is given time.
    [[ ${told##*$'\n'} != *"from leader '"* && ${told##*$'\n'} != *'following a leader ('* ]] || led=$SECONDS
    # A copy that fails again and again is no slow one. One that another try may save is given ten of them.
    ! often 'failed to bootstrap from' 10 || fail "the base backup from the leader failed repeatedly"
    # One that shall lead is the first to start, so there is nobody to wait for but who began in vain. The key of a leader that died is gone
    # in 30 s.
    if [[ $path == /primary || $path == /standby-leader ]] && often 'waiting for .*leader to bootstrap' 6; then
        begin_anew "etcd still has keys of an earlier cluster with this name" "howdah-error etcd-earlier-cluster"
    fi
    # Without data there is nothing to start from, and who could lead may never do so. One that still replays its WAL is waited for.
    if [ "$path" != /primary ] && [ $((SECONDS - led)) -ge 300 ] && [[ ${told##*$'\n'} == *'waiting for '*'leader to bootstrap'* ]] &&
        ask /cluster 2>/dev/null && [[ $answer != *'leader"'* && $answer != *'"state": "starting"'* ]]; then
        fail "howdah-error replica-no-leader"
    fi
    # Cut off from etcd while it makes the cluster, Patroni turns its new server into a replica, and then waits for the end of a recovery that
    # has none. Started again it takes the lead, and makes no roles any more.
    if [ "$path" = /primary ] && [ -z "$restarted" ] && often 'waiting for end of recovery after bootstrap' 5; then
        echo "$cut_off; restarting Patroni" || exit
        systemctl restart "$unit" || exit
        restarted=yes began=$(date +%s)
    fi
    # Patroni reports a pg_control that it may not read as it does a missing one.
    if [[ $told =~ global/pg_control\"[^:]*:\ (Permission\ denied|Input/output\ error) ]]; then
        fail "howdah-error data-unreadable $data: ${BASH_REMATCH[1]}"
    fi
    # In this order initdb makes pg_control, the map that every connection needs, and the database that Patroni connects to. A copy brings
    # pg_control last. Without it Patroni finds no system identifier. None of it was flushed when the power went.
    if often 'system ID is invalid' 2 || often 'FATAL: .*could not open file "global/pg_filenode.map"' 3 ||
        often 'FATAL: .*database "postgres" does not exist' 3 ||
        { often 'PANIC: .*could not locate a valid checkpoint record' 1 && ! may_be_rewound; }; then
        begin_anew "the data directory is incomplete" "howdah-error data-incomplete"
    fi
}
# The total is the size of the last backup, if there is one. Neither figure includes WAL.
tell_copy() {
    if { read -r replayed <"/run/member_check_$scope/replica-progress"; } 2>/dev/null && [[ $replayed =~ ^howdah-progress[0-9\ ]+replay$ ]]; then
        echo "$replayed"
        return
    fi
    copied=$(timeout 2 du -smcL --apparent-size --exclude=pg_wal "$data" "$data.copying" 2>/dev/null | sed -n '$s/\t.*//p')
    [ -n "$first_copied" ] || first_copied=$copied first_seen=$SECONDS
    if [ "${copied:-0}" -le "${first_copied:-0}" ]; then
        echo "howdah-waits copy $copied"
        return
    fi
    pgbackrest_wrapper='timeout 5 runuser -u postgres --'
    [ -n "$total" ] || total=0$(query_pgbackrest "$scope" --output=json info 2>/dev/null | grep -o '},"size":[0-9]*' | sed -n '$s/.*://p')
    echo "howdah-progress $((copied << 20)) $((10#$total > copied << 20 ? 10#$total : 0)) $(((copied - first_copied << 20) / (SECONDS - first_seen))) copy"
}
# As WaitTeller takes it. Not from the journal: a line there may be any client's.
what_is_awaited() {
    state=''
    if ask /patroni 2>/dev/null && [[ $answer =~ \"state\":\ \"([^\"]*)\" ]]; then state=${BASH_REMATCH[1]}; fi
    case $state in
        '') echo howdah-waits answer ;;
        'creating replica') tell_copy ;;
        'initializing new cluster') echo howdah-waits initdb ;;
        starting) echo howdah-waits start ;;
        running) echo howdah-waits role ;;
        *) echo "howdah-waits state $state" ;;
    esac
}
# COMMAND…, which prints for what. For people; and who is alone ends here, because whoever started this may be gone.
tell_now_and_then() {
    [ $((SECONDS - spoke)) -ge 10 ] || return 0
    [ "$spoke" -gt 0 ] || watch_progress "$stall_seconds" $$ "$unit" ''
    spoke=$SECONDS
    "$@" || exit
}
give_up_if_certain() {
    now=$(restarts)
    [ "$now" -ge "$before" ] || before=0
    if [ "$(systemctl is-failed "$unit" || true)" = failed ] || [ $((now - before)) -ge 3 ]; then
        fail "$unit keeps failing"
    fi
    judge_by_journal
    if ask /patroni 2>/dev/null; then
        case "$answer" in
            *'"state": "start failed"'* | *'"state": "initdb failed"'* | *'"state": "custom bootstrap failed"'* | *'"state": "crashed"'*)
                # Patroni tries again in every round of its loop, and is in other states meanwhile.
                [ "$refused" -gt 0 ] || failed_starts=$((failed_starts + 1))
                refused=$((refused + 1))
                [[ $refused -lt 10 && $failed_starts -lt 4 ]] || may_be_rewound || fail "PostgreSQL failed to start" ;;
            *) refused=0 ;;
        esac
        [[ $path == /health && $answer == *'"state": "starting"'* ]] || return 0
        starting=$((starting + 1))
        [ $((starting % 5)) -ne 3 ] || have_the_leader_write
    fi
}
cut_off="Patroni lost its connection to etcd during bootstrap"
# The eighth line of PostgreSQL's lock file. Reading it starts no process, and troubles no Patroni.
server_is_up() { mapfile -t lock <"$data/postmaster.pid" && [[ ${lock[7]:-} == ready* ]]; } 2>/dev/null
# Once a second, as the host has better things to do meanwhile; but the one question often as soon as the answer may be yes.
refused=0 failed_starts=0 starting=0 looked=-5 checked=0 led=0 spoke=0 restarted='' first_copied='' total='' began=$(date +%s) before=$(restarts)
until ask "$path" 2>/dev/null && [[ $answer == *" 200 "* ]]; do
    if [ "$SECONDS" -gt "$checked" ]; then
        checked=$SECONDS
        give_up_if_certain
        tell_now_and_then what_is_awaited
    fi
    while sleep 0.1 && [ "$SECONDS" -eq "$checked" ] && ! server_is_up; do :; done
done
# Patroni does not sync the configuration files that it writes, so a power failure would leave them empty.
trap '[ $? -ne 0 ] || sync -f "$data"' EXIT
[ -n "$member$restarted" ] || [ "$path" = /primary ] || exit 0
# A member holds the leader lock before its promotion is complete, and during crash recovery.
leads() {
    ask /leader 2>/dev/null && [[ $answer == *" 200 "* && $answer != *'"role": "replica"'* ]] &&
        [[ ! $answer =~ \"state\":\ \"([^\"]*)\" || ${BASH_REMATCH[1]} == running ]]
}
another_leads() {
    ask /cluster 2>/dev/null &&
        grep -oE '"name": "[^"]*", "role": "(standby_)?leader"' <<<"$answer" | grep -vqF "\"name\": \"$member\""
}
runs=$SECONDS
until leads || { [ -n "$member" ] && another_leads; }; do
    [ $((SECONDS - runs)) -lt 180 ] || fail "howdah-error no-leader-elected"
    [ $((SECONDS - runs)) -lt 45 ] || ! grep -qs '"unconfirmed"' "/run/member_check_$scope/state.json" || fail "howdah-error site-unconfirmed"
    tell_now_and_then echo howdah-waits leader
    sleep 0.3
done
# A run that began with this state makes the roles next.
[ -z "$restarted" ] || [ -n "$anew" ] || fail "howdah-error bootstrap-lost-etcd"
