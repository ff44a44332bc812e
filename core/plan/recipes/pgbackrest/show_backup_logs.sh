# shellcheck shell=sh
# UNIT LOG-DIRECTORY [STANZA]: prints the end of the unit's journal and of pgBackRest's logs.
# With STANZA, only entries written since stanza-create last ran: the errors before that are about a stanza that did not exist yet.
. core/tools/scripts/as_postgres.sh
since=
[ -z "${3:-}" ] || since=$(date -r "$2/$3-stanza-create.log" '+%F %T.%3N' 2>/dev/null) || true
journalctl -u "$1" ${since:+--since "$since"} -n 40 --no-pager -o cat
for log in "$2"/*.log; do
    as_postgres tail -n 40 -- "$log" 2>/dev/null | awk -v since="$since" '/^[0-9]+-[0-9]+-[0-9]+ / { stamp = $1 " " $2 } stamp "" >= since ""'
done
