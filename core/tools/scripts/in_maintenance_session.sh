# shellcheck shell=sh
# PORT COMMAND…: runs a client of the member's PostgreSQL.
. core/tools/scripts/maintenance_session.sh
maintenance_session /var/run/postgresql "$1"
shift
exec "$@"
