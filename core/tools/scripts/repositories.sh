# shellcheck shell=sh
# For a cluster with two repositories, of which one may be down. PostgreSQL then keeps every WAL file, and pgBackRest may not pass the later
# ones on to the repository that works.
. core/tools/scripts/pgbackrest.sh

has_two_repositories() { grep -qs '^repo2-path=' /etc/pgbackrest.conf; }

# Prints the number of the repository that bypass_repository.sh has found to be down. postgres can write that file, so only 1 or 2 counts.
bypassed_repository() { sed -n '/^# Bypassed repository: [12]$/{s/.* //p;q;}' /etc/pgbackrest.conf; }

pgbackrest_user=
# STANZA: prints the number of the only repository that responds; nothing if both or neither do.
only_responding_repository() (
    bypassed=$(bypassed_repository)
    [ -z "$bypassed" ] || { echo $((3 - bypassed)) && exit; }
    pgbackrest_wrapper="$pgbackrest_user timeout -k 1 30"
    responding=
    for number in 1 2; do
        if query_pgbackrest '' --repo=$number --io-timeout=5 repo-ls "archive/$1" 2>/dev/null </dev/null | grep -qx archive.info; then
            responding=$responding$number
        fi
    done
    [ "$responding" = 12 ] || echo "$responding"
)

# STANZA NUMBER SCRATCH: archives the waiting files to only that repository. They stay marked as waiting, for the other one.
# SCRATCH is a private directory that receives a configuration with secrets; the caller removes it.
archive_waiting_wal() (
    # archive-push has no --repo. In asynchronous mode it takes the same lock as the server's, so that the two never write one file at once.
    sed -e "/^repo$((3 - $2))-/d" -e 's/^repo2-/repo1-/' /etc/pgbackrest.conf >"$3/new.conf"
    mv "$3/new.conf" "$3/pgbackrest.conf"
    wal=$(sed -n 's/^pg1-path=//p' /etc/pgbackrest.conf)/pg_wal
    for ready in "$wal"/archive_status/*.ready; do
        name=${ready##*/}
        [ -e "$ready" ] || continue
        # 45: the repository has another member's version of a timeline's last segment.
        query_pgbackrest "$1" --config="$3/pgbackrest.conf" --spool-path="$3" --archive-timeout=300 archive-push "$wal/${name%.ready}" </dev/null ||
            [ $? -eq 45 ] || [ ! -e "$ready" ] || exit
    done
)
