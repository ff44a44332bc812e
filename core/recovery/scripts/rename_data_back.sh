# shellcheck shell=sh
# DATA KEPT: renames KEPT to DATA, unless DATA exists.
if [ -d "$2" ] && [ ! -e "$1" ]; then mv "$2" "$1"; fi
sync -f "${1%/*}"
