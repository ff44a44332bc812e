# shellcheck shell=sh
# DATA KEPT: renames KEPT to DATA, unless DATA exists.
. core/tools/scripts/data_layout.sh
[ -e "$1" ] || move_data_in "$1" "${2#"$1"}"
