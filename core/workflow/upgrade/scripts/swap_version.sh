# shellcheck shell=sh
# DATA KEPT UNIT INCOMING FROM TO FROM-BIN TO-BIN STANZA FILE…: renames DATA to KEPT, and the copy with the suffix INCOMING to DATA. Without such a
# copy, the member is left without data. Each FILE gets the programs of version TO.
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/data_layout.sh
incoming=$4 from=$5 to=$6 from_bin=$7 to_bin=$8 stanza=$9

replace_programs() {
    shift 9
    for file; do
        grep -qsF "$from_bin" "$file" || continue
        cp -a "$file" "$file.howdah-new"
        # The last argument of the metrics collector lists the packages.
        sed -e "s|$from_bin|$to_bin|g" -e :package -e "/^set -- /s/\\([^0-9]\\)$from\\b\\([^']*' \"\$@\"\\)\$/\\1$to\\2/" -e 't package' \
            "$file" >"$file.howdah-new"
        sync "$file.howdah-new"
        mv -fT "$file.howdah-new" "$file"
    done
}

replace_programs "$@"
[ "$(cat "$1/PG_VERSION" 2>/dev/null)" != "$to" ] || exit 0
# Both versions can use the same WAL file names, so a leftover in pgBackRest's spool could be taken for the other's file.
as_postgres rm -rf "/var/spool/pgbackrest/archive/$stanza"
revert_partial_move "$1"
if [ -n "$incoming" ]; then
    [ "$(cat "$1$incoming/PG_VERSION")" = "$to" ] || layout_error "$1$incoming is not a data directory of PostgreSQL $to"
    [ -e "$1" ] || [ "$incoming" = .upgrading ] || move_data_aside "$1" "$incoming" # completes the renames of an interrupted upgrade
    refuse_shared_parts "$1" "$incoming"
fi
copied=$1$incoming/old-version/original_control
if [ -e "$copied" ] && [ -e "$1" ] && ! cmp -s "$copied" "$1/global/pg_control"; then layout_error "howdah-error upgrade-outdated $1"; fi
if [ "$incoming" = .upgrading ]; then # what pg_upgrade has read; the new version has its own names for these files
    as_postgres rm -rf --one-file-system "$1$incoming/old-version"
    for link in $(data_links "$1$incoming"); do
        as_postgres rm -rf --one-file-system "$1$incoming/$link/PG_${from}_"*
    done
fi
# After a rollback, the consumer of a logical slot is ahead of it, and would skip rows. The state file has the OID of a logical slot's
# database at byte 80, and PostgreSQL removes a slot whose name ends in .tmp.
case $incoming in .before-upgrade-*)
    for slot in "$1$incoming"/pg_replslot/*; do
        case $slot in *.tmp) continue ;; esac
        [ ! -f "$slot/state" ] || [ "$(as_postgres od -An -tu4 -j80 -N4 "$slot/state")" -eq 0 ] || as_postgres mv -T "$slot" "$slot.tmp"
    done
    sync "$1$incoming/pg_replslot"
    ;;
esac
. core/workflow/restore/point_in_time/scripts/rename_data.sh
if [ "$kept" = "$data.upgrade-linked" ] && [ -d "$kept" ]; then # it shares its files with the new version, and must never be started
    as_postgres rm -f "$kept/global/pg_control"
    sync "$kept/global"
fi
[ -z "$incoming" ] || move_data_in "$data" "$incoming"
