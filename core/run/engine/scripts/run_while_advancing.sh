# shellcheck shell=sh
# SECONDS UNIT COMMAND…: runs the command until it ends or stops advancing. UNIT is empty unless the command is detached.
. core/tools/scripts/watch_progress.sh
watch_progress "$1" $$ "$2" ''
shift 2
exec "$@"
