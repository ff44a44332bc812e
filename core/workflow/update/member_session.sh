# shellcheck shell=sh
# shellcheck disable=SC2090 # libpq reads the backslash
# shellcheck disable=SC2034 # read by the scripts that include this one
# PSQL PORT CONFIG CLUSTER MEMBER: the start of each script that onMember() runs. Shifts these arguments. A rehearsal sets HOWDAH_SOCKET.
. core/tools/scripts/psql.sh
psql=$1 port=$2 config=$3 cluster=$4 member=$5
shift 5
psql_session "${HOWDAH_SOCKET:-/var/run/postgresql}" "$port" lc_messages=C
plain=$PGOPTIONS
export PGCONNECT_TIMEOUT=5 PGOPTIONS="$plain -c timescaledb.disable_load=on"
in_database() (PGDATABASE=$1 && run_psql -c "$2" </dev/null)
leads() { [ "$(in_database postgres 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; }
now() { cut -d . -f 1 /proc/uptime; }
began=$(now) told=
# SECONDS WHY: a moment of rest in a wait that may last so long.
bear() {
    [ "$told" = "$2" ] || echo "waiting: $2"
    told=$2
    [ $(($(now) - began)) -lt "$1" ] || { echo "howdah-error update-blocked $2" >&2 && exit 1; }
    sleep 1
}
