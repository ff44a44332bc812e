# shellcheck shell=sh
# Releases the lock if this run holds it.
. core/run/lock/run_lock.sh
read_record
if [ "$theirs" = "$token" ]; then
    # While the lock is free no keeper lives, and its number may be another process's.
    flock -n 9 || kill "$keeper" 2>/dev/null || :
    rm -f "$record"
fi
