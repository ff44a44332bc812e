# shellcheck shell=sh
# For a cluster with two repositories, of which one may be down. PostgreSQL then keeps every WAL file, and pgBackRest may not pass the later
# ones on to the repository that works.
. core/tools/scripts/pgbackrest.sh

has_two_repositories() { grep -qs '^repo2-path=' /etc/pgbackrest.conf; }

# STANZA NUMBER ARGUMENT…
list_repository() (
    pgbackrest_wrapper='timeout -k 1 60'
    listed_stanza=$1 listed_number=$2
    shift 2
    query_pgbackrest '' --repo="$listed_number" --io-timeout=5 "$@" repo-ls "archive/$listed_stanza" </dev/null
)

# STANZA: prints the numbers of the repositories that respond.
responding_repositories() {
    for responding in 1 2; do
        if list_repository "$1" "$responding" 2>/dev/null | grep -qx archive.info; then echo "$responding"; fi
    done
}

# STANZA NUMBER WAL-DIRECTORY: archives the waiting files to only that repository. They stay marked as waiting, for the other one.
archive_waiting_wal() (
    stored=$(list_repository "$1" "$2" --recurse) || exit
    for ready in "$3"/archive_status/*.ready; do
        name=${ready##*/}
        name=${name%.ready}
        [ -e "$ready" ] || continue
        case $stored in *"/$name-"*) continue ;; esac
        # archive-push has no --repo. 45: the repository has another member's version of a timeline's last segment.
        sed -e "/^repo$((3 - $2))-/d" -e 's/^repo2-/repo1-/' /etc/pgbackrest.conf |
            query_pgbackrest "$1" --config=/dev/stdin --no-archive-async archive-push "$3/$name" || [ $? -eq 45 ] || [ ! -e "$ready" ] || exit
    done
)
