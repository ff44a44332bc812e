# shellcheck shell=sh
# DATA: renames the data directory of a member that was not adopted, with its WAL directory and tablespaces if they can be renamed.
#
# Under their own name, a later deployment would start them beside the old server.
. core/tools/scripts/data_layout.sh
[ -e "$1" ] || exit 0
suffix=.before-give-back-$(date -u +%Y%m%dT%H%M%SZ)
obstacles=$(for link in '' $(data_links "$1"); do part_obstacle "$1" "$link"; done)
if [ -z "$obstacles" ]; then move_data_aside "$1" "$suffix"; else rename_in_parent "$1" "$1$suffix"; fi
