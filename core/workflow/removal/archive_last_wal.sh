# shellcheck shell=sh
# STANZA DATA: archives the WAL files that the stopped primary in DATA has not archived itself.
. core/tools/scripts/pgbackrest.sh
stanza=$1 data=$2
[ ! -e "$data/standby.signal" ] || exit 0
cd /
for ready in "$data"/pg_wal/archive_status/*.ready; do
    [ -e "$ready" ] || continue
    name=${ready##*/}
    query_pgbackrest "$stanza" --no-archive-async archive-push "$data/pg_wal/${name%.ready}" </dev/null || {
        echo "could not archive WAL file ${name%.ready}. Repair the repository and run the command again; if it is lost, add --skip-archive" >&2
        exit 1
    }
    echo "archived ${name%.ready}"
done
