# shellcheck shell=sh
# STANZA PORT DAMAGED-FILE [full]: takes a differential backup, or a full one if the restore has skipped a damaged backup.
# --delta compares checksums, because the restore has set the timestamps of the files back.
. core/tools/scripts/maintenance_session.sh
. core/tools/scripts/pgbackrest.sh
. core/tools/scripts/repositories.sh
stanza=$1 damaged=$3 kind=${4:-diff}
maintenance_session /var/run/postgresql "$2"
[ ! -e "$damaged" ] || kind=full
# The member has that program unless an earlier release has deployed it.
back_up() (
    [ ! -x /usr/local/lib/howdah/run-backup ] || pgbackrest_wrapper="/usr/local/lib/howdah/run-backup /etc/member_check_$stanza.conf"
    run_pgbackrest "$stanza" "$@" --type="$kind" --delta --no-expire-auto backup
)

if ! has_two_repositories; then
    back_up
elif only=$(only_responding_repository "$stanza") && [ -n "$only" ]; then
    echo "repository $((3 - only)) does not respond; take a full backup to it when it is back"
    scratch=$(mktemp -d)
    trap 'rm -rf "$scratch"' EXIT
    trap 'exit 1' HUP INT TERM
    # The backup waits for its WAL.
    while [ -d "$scratch" ]; do
        archive_waiting_wal "$stanza" "$only" "$scratch" || true
        sleep 2
    done >/dev/null 2>&1 &
    back_up --repo="$only"
else
    back_up --repo=1
    back_up --repo=2
fi
rm -f "$damaged"
