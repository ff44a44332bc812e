# shellcheck shell=sh
# [KIND PATH…]…: removes the files of one cluster, in the order given. KIND applies to the paths after it:
#   --member   as --files, but only if no other Patroni of Howdah is left on the host
#   --shared   as --files, but only if no other cluster of Howdah is left on the host
#   --edited   as --shared, for a file that Howdah only edits: it is restored, and never removed
#   --state    a file or directory that only Howdah uses
#   --files    replaced by its original, or else removed; a copy is kept if it was edited, and a file of somebody else stays
. core/resource/scripts/restore_originals.sh
. core/workflow/host/service_holds.sh

has_original() { [ -e "$originals$1" ] || [ -L "$originals$1" ]; }
remove_file() {
    if has_original "$1"; then
        restore_original "$1"
    elif is_as_written "$1" || has_header "$1"; then
        keep_original "$1"
        rm -f -- "$1"
    elif [ -e "$1" ]; then
        echo "$1 was not written by Howdah and is left as it is"
    fi
}
remove_state() {
    case $1 in
        /var/lib/howdah/clusters/?* | /var/lib/howdah-restore-test/?*) rm -rf --one-file-system -- "$1" ;;
        *) rm -f -- "$1" ;;
    esac
    case $1 in */out-of-service) remove_holds "$1" ;; esac
}

own=$(printf '%s\n' "$@")
files_of_others() { grep -rls --exclude=howdah-taken-over.conf 'Written by Howdah' "$@" | grep -vxF -- "$own" || :; }
other_members=$(files_of_others /etc/patroni_*.yml)
others=$other_members$(files_of_others /etc/systemd/system /etc/haproxy)
kind=
for path; do
    case $path in --*) kind=$path && continue ;; esac
    case $kind in
        --member) [ -n "$other_members" ] || remove_file "$path" ;;
        --shared) [ -n "$others" ] || remove_file "$path" ;;
        --edited) [ -n "$others" ] || ! has_original "$path" || restore_original "$path" ;;
        --state) remove_state "$path" ;;
        --files) remove_file "$path" ;;
    esac
    case ${path%/*} in *.service.d | */patroni-fix | /etc/howdah/*) rmdir -- "${path%/*}" 2>/dev/null || : ;; esac
done
systemctl daemon-reload
sync -f /etc /var/lib
