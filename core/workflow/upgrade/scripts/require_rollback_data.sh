# shellcheck shell=sh
# BIN-DIRECTORY DATA VERSION [SUFFIX]: fails unless the old programs are installed, and the copy with that suffix can replace DATA. After an
# interrupted upgrade, DATA can be missing, or still be of VERSION.
. core/tools/scripts/data_layout.sh
. core/workflow/restore/copies/copy_state.sh
[ -x "$1/postgres" ] || layout_error "howdah-error rollback-programs $1"
[ "$(cat "$2/PG_VERSION" 2>/dev/null)" != "$3" ] || exit 0
[ ! -d "$2" ] || refuse_immovable_parts "$2"
[ -n "${4-}" ] || exit 0
copy=$2$4
if copy_is_in_use "$copy"; then layout_error "howdah-error rollback-copy-open $copy"; fi
[ ! -d "$2" ] || refuse_shared_parts "$2" "$4"
for part in global/pg_control $(data_links "$copy"); do
    [ -e "$copy/$part" ] || layout_error "howdah-error data-part $copy/$part (missing)"
done
