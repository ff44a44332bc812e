# shellcheck shell=sh
# Verifies that members share a directory: one writes a marker file for each of the others, which renames it. The markers are in the nearest
# directory of PATH that exists, so that nothing is created on a member's own disk.
#
# write|rename|verify|remove PATH PREFIX MEMBER…
. core/tools/scripts/as_postgres.sh
. core/tools/scripts/safe_paths.sh
action=$1 path=$2 prefix=$3
shift 3

# Root may have no access to an NFS mount, and postgres none to a directory that is not its own yet.
in_directory() {
    directory=$path
    until [ -d "$directory" ] || as_postgres test -d "$directory"; do directory=$(dirname "$directory"); done
    as_postgres env -C "$directory" "$@" 2>/dev/null || (enter_directory "$directory" && "$@")
}

# An NFS client caches a directory for up to 60 s by default. A local file system has nothing to wait for.
retries=70
await_marker() {
    until in_directory ls -d "$prefix.$1" >/dev/null 2>&1 || in_directory ls -d "$prefix.$2" >/dev/null 2>&1; do
        case $(in_directory stat -f -c %T .) in ext2/ext3 | xfs | btrfs | zfs | tmpfs | overlayfs) return 1 ;; esac
        [ "$retries" -gt 0 ] || return 1
        retries=$((retries - 1))
        sleep 1
        in_directory ls >/dev/null 2>&1 || true # opening a directory refreshes its cache
    done
}

remove_markers() {
    for member; do in_directory rm -f "$prefix.$member.new" "$prefix.$member.seen"; done
}

case $action in
write)
    remove_markers "$@"
    for member; do in_directory dd if=/dev/null of="$prefix.$member.new" conv=excl status=none; done
    ;;
rename)
    # The writer reports a failure, because it also has to remove the markers.
    ! await_marker "$1.new" "$1.seen" || in_directory mv -T "$prefix.$1.new" "$prefix.$1.seen" || true
    ;;
verify)
    missing=
    for member; do await_marker "$member.seen" "$member.seen" || missing=${missing:+$missing, }$member; done
    [ -n "$missing" ] || exit 0
    remove_markers "$@"
    echo "howdah-error repository-not-shared $path: $missing" >&2
    exit 1
    ;;
remove) remove_markers "$@" ;;
esac
