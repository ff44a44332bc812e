# shellcheck shell=sh
# DATA MARKER: fails unless the server in DATA archives a new WAL segment. MARKER exists until it has, so that the next give-back checks again.
. core/plan/recipes/adoption/old_server.sh
. core/tools/scripts/is_number.sh
data=$1 marker=$2
fail() {
    echo "ERROR: $1" >&2
    exit 1
}
touch "$marker"
meet "$data" || fail "could not verify archiving: no server is running in $data. Start it, then run give-back again"
if [ "$(sql "SELECT current_setting('archive_mode') = 'off' OR pg_is_in_recovery()")" = t ]; then
    echo 'archiving was not verified: archive_mode is off, or the server is a standby'
    rm "$marker"
    exit
fi

failures() { sql 'SELECT failed_count FROM pg_stat_archiver'; }
before=$(failures)
sql "SELECT pg_create_restore_point('howdah give-back')" >/dev/null # an empty segment is not switched
segment=$(sql 'SELECT pg_walfile_name(pg_switch_wal())')
last='' idle=0
while :; do
    waiting=$(sql "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready' AND name <= '$segment.ready' COLLATE \"C\"")
    [ "$waiting" -gt 0 ] || break
    if [ -n "$last" ] && [ "$waiting" -lt "$last" ]; then before=$(failures) idle=0; fi
    last=$waiting idle=$((idle + 1))
    is_number "$before" || fail "could not verify archiving: the server in $data did not return a number for pg_stat_archiver.failed_count. See its log, then run give-back again"
    # The archiver tries a segment three times before it pauses.
    if [ "$(failures)" -ge $((before + 3)) ] || [ "$idle" -gt 120 ]; then
        fail "the server in $data is running, but did not archive WAL segment $segment. See its log and check archive_command (for pgBackRest, pg1-path must be $(sql 'SHOW data_directory')), then run give-back again"
    fi
    sleep 1
done
rm "$marker"
echo "WAL segment $segment was archived"
