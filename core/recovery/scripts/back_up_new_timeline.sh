# shellcheck shell=sh
# STANZA DAMAGED-FILE: takes a differential backup, or a full one if the restore has skipped a damaged backup.
# --delta compares checksums, because the restore has set the timestamps of the files back.
. core/tools/scripts/pgbackrest.sh
stanza=$1 damaged=$2
kind='diff'
[ ! -e "$damaged" ] || kind=full
run_pgbackrest "$stanza" --type="$kind" --delta --no-expire-auto backup
rm -f "$damaged"
