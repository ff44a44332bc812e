# shellcheck shell=sh
# PORT BIN-DIRECTORY STANZA: switches to a new WAL segment, and waits until the previous one is archived.
. core/tools/scripts/find_psql.sh
. core/tools/scripts/psql.sh
. core/tools/scripts/repositories.sh
find_psql "$2"
psql_session /var/run/postgresql "$1"
run_psql -c 'SELECT txid_current()' >/dev/null
file=$(run_psql -c 'SELECT pg_walfile_name(pg_switch_wal())')
# A server that cannot be asked has not said that it is through.
waits() {
    left=$(run_psql -c "SELECT name FROM pg_ls_archive_statusdir() WHERE name = '$file.ready'") || return 0
    [ -n "$left" ]
}
tries=0
while waits; do
    tries=$((tries + 1))
    if [ "$tries" -eq 6 ] && has_two_repositories && only=$(only_responding_repository "$3") && [ -n "$only" ]; then
        echo "repository $((3 - only)) does not respond; archiving to repository $only only"
        scratch=$(mktemp -d)
        trap 'rm -rf "$scratch"' EXIT
        trap 'exit 1' HUP INT TERM PIPE
        archive_waiting_wal "$3" "$only" "$scratch"
        exit
    fi
    if [ "$tries" -gt 240 ]; then
        echo "could not archive WAL file $file within 2 minutes" >&2
        exit 1
    fi
    sleep 0.5
done
