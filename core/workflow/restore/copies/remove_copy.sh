# shellcheck shell=sh
# DATA SUFFIX: removes the copy DATA+SUFFIX with its parts, unless it is in use or shares files with DATA.
. core/tools/scripts/data_layout.sh
. core/workflow/restore/copies/copy_state.sh
[ -e "$1$2" ] || exit 0
if copy_is_in_use "$1$2"; then layout_error "howdah-error copy-in-use $1$2"; fi
for link in '' $(data_links "$1$2"); do
    for original in '' $(data_links "$1"); do
        if resolves_into "$1$2/$link" "$1/$original"; then layout_error "howdah-error copy-linked $1$2/$link"; fi
    done
done
remove_data_copy "$1" "$2"
