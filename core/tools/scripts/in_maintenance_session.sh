# shellcheck shell=sh
# PORT COMMAND…: runs a client of the member's PostgreSQL.
. core/tools/scripts/maintenance_session.sh
maintenance_session /var/run/postgresql "$1"
[ "$session_version" != 0 ] || PGOPTIONS="$PGOPTIONS -c idle_session_timeout=0" # at boot, no server runs yet
shift
exec "$@"
