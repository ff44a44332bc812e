# shellcheck shell=sh
# DATA KEPT COPY PROGRAM…: creates DATA from the renamed data KEPT, by running howdah.restore.rewind on COPY. If COPY is the working copy of an
# in-place restore, KEPT is used up. If pg_rewind fails, DATA stays absent, and Patroni reinitializes the member when it is started.
. core/tools/scripts/data_layout.sh
. core/programs/call_program.sh
data=$1 kept=${2#"$1"} copy=${3#"$1"}
shift 3
cd /
[ ! -e "$data" ] || exit 0
remove_data_copy "$data" "$copy"
[ -d "$data$kept" ] || exit 0
move_data_aside "$data" "$kept" # it may have been interrupted, which leaves parts at their live paths
if [ "$copy" = .restoring ]; then # under the name KEPT, half rewound data could be mistaken for the original
    move_data_in "$data" "$kept"
    move_data_aside "$data" "$copy"
fi
if call_program "$@"; then
    refuse_shared_parts "$data" "$copy"
    move_data_in "$data" "$copy"
else
    remove_data_copy "$data" "$copy"
    echo howdah-not-rewound
fi
