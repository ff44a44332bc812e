# shellcheck shell=sh
# STANZA archive-push PATH | STANZA[:PEER] archive-get NAME PATH | STANZA check: the end of PostgreSQL's archive_command and restore_command,
# which has set `program` as for run_member_program.sh. With PEER, a standby site reads the archive of the primary site.
#
# An ordinary segment costs one call of pgBackRest. Every other request, and one that takes long, goes to howdah/member/wal_transfer.py.
. core/tools/scripts/patroni_python.sh
stanza=$1 command=$2
shift 2
case $stanza in *:*) export PGBACKREST_CONFIG=/etc/pgbackrest-peer.conf ;; esac

# The asynchronous process continues after the limit. Ubuntu's default timeout polls, which would slow down every call.
briefly() {
    timeout=timeout
    [ ! -x /usr/bin/gnutimeout ] || timeout=gnutimeout
    $timeout --foreground -s KILL 3 pgbackrest --stanza="${stanza#*:}" "$@"
}
is_stopping() {
    while read -r line; do [ "$line" != stopping ] || return 0; done <postmaster.pid
    return 1
}
# See stream_mark.py.
needs_no_archive() {
    { read -r marked expires <"${HOWDAH_RUN:-/run}/member_check_$stanza/streaming" && read -r postmaster <postmaster.pid &&
        IFS=. read -r uptime _ </proc/uptime; } 2>/dev/null && [ "$marked" = "$postmaster" ] && [ "$uptime" -lt "$expires" ]
}

case "$command $*" in
    'archive-get '*' pg_wal/RECOVERYHISTORY') # PostgreSQL reads pg_wal next; a promotion has removed the signal file
        [ ! -e "pg_wal/$1" ] || [ ! -e standby.signal ] || ! needs_no_archive || exit 1
        ;;
    *.*) ;; # not a segment
    'archive-push pg_wal/'*)
        if ! is_stopping && [ ! -e "${HOWDAH_RUN:-/run}/member_check_$stanza/separate/active" ]; then # see repository_watch.py
            briefly archive-push "$1"
            status=$?
            [ "$status" -eq 45 ] || [ "$status" -ge 124 ] || exit "$status" # 45: the archive has another version
        fi
        ;;
    'archive-get '*' pg_wal/RECOVERYXLOG')
        ! needs_no_archive || exit 1
        { read -r queue <pg_wal/archive_status/replaying; } 2>/dev/null && briefly "$queue" archive-get "$@" && exit 0
        ;;
esac

# shellcheck disable=SC2086 # several words
run_patroni_python -B -E ${program:?} "$stanza" "$command" "$@"
status=$?
case $status in
    3) exit 1 ;;
    4) exit 126 ;; # PostgreSQL retries after lower exit codes
    1 | 2 | 12[6-9] | 1[3-9]?) [ "$command" != check ] || exit 1 ;;
    *) exit "$status" ;;
esac
echo "howdah: $0 could not run its Python program (exit code $status), and calls pgBackRest directly" >&2
exec pgbackrest --stanza="${stanza#*:}" "$command" "$@"
