# shellcheck shell=sh
# DATA UNIT…: removes the working copy of a member without data, after stopping the units that may still write to it.
. core/tools/scripts/data_layout.sh
data=$1
shift
for unit; do systemctl stop "$unit" 2>/dev/null || :; done
[ ! -e "$data" ] && [ -d "$data.restoring" ] || exit 0
move_data_aside "$data" .restoring # it may have been interrupted, which leaves parts at their live paths
remove_data_copy "$data" .restoring
