# shellcheck shell=sh
# Locks the host for as long as this SSH connection lasts.
#
# $3 the dead run's token, $4… task, user, computer, place, process, activity
. core/run/lock/run_lock.sh
dead=$3
shift 3

. core/tools/scripts/find_sshd.sh
if [ "$sshd" -le 1 ]; then
    echo "problem this command has no sshd parent process, so the lock would not be released on disconnect"
    exit 0
fi

read_record
if ! flock -n 9; then
    if [ -n "$theirs" ] && { [ "$theirs" = "$token" ] || [ "$theirs" = "$dead" ]; }; then
        kill "$keeper" 2>/dev/null || :
        [ "$their_sshd" = "$connection" ] || kill "$their_sshd" 2>/dev/null || :
    fi
    # A connection that has just ended needs a moment to be seen.
    if ! flock -w 1 9; then
        echo busy
        cat "$record" 2>/dev/null || :
        exit 0
    fi
fi

# Holds the lock by the descriptor that it inherits.
setsid tail -s 0.1 --pid="$connection" -f /dev/null </dev/null >/dev/null 2>&1 8>&- &
keeper=$!
echo taken
[ -z "$theirs" ] || [ "$theirs" = "$token" ] || [ ! -f "$record" ] || cat "$record"
printf '%s\n' "$token" "$keeper" "$connection" "$(date -u +%FT%TZ)" "$@" >"$record.new"
mv "$record.new" "$record"
# While the keeper exists and this lease is recent, the member check fences nothing and `status` names the run. Traffic on the
# connection renews the lease.
lease=${dir%/lock.*}.lease.${dir##*/}
(
    exec </dev/null >/dev/null 2>&1 8>&- 9>&-
    umask 022
    echo "$keeper" >"$lease"
    while timeout 10 tail -s 0.5 --pid="$keeper" -f /dev/null && exit || [ $? = 124 ]; do
        read -r traffic <"/proc/$sshd/io"
        [ "$traffic" = "${earlier:-}" ] || touch "$lease"
        earlier=$traffic
    done
) &
# To ask systemd takes as long as all of the above, and a detached command has its script here until it is collected.
set -- "${dir%/lock.*}"/*.sh
[ -e "$1" ] || exit 0
systemctl list-units --plain --no-legend --state=running 'howdah-*.service' 2>/dev/null 8>&- 9>&- | while read -r unit _; do
    echo "unit $unit"
done
