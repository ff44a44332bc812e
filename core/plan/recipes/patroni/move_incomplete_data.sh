# shellcheck shell=sh
# DATA SUFFIX: moves what an interrupted initdb or base backup left aside, for wait/repair.py.
. core/tools/scripts/data_layout.sh
[ -n "$(ls -A "$1" 2>/dev/null)" ] || exit 0
# initdb needs an empty WAL directory. If a part was never created, the data directory is renamed without the others.
(set -e; move_data_aside "$1" "$2")
[ ! -e "$1" ] || rename_in_parent "$1" "$1$2" || exit
echo "$1 was moved aside to $1$2"
