# shellcheck shell=sh
# COPY UNIT [COPY UNIT…]: prints one line for each copy: its state, its KiB with those of its parts, when it was created, and, if that can be
# read, how many of those KiB it shares with other files through reflinks.
. core/tools/scripts/data_layout.sh
. core/workflow/restore/copies/copy_state.sh

shared_size() {
    command -v filefrag >/dev/null || return 0
    { printf '%s\n' "$1" && data_parts "$1"; } | while IFS= read -r part; do
        case $(stat -f -c %T "$part") in xfs | btrfs) find "$part" -type f -size +0 -exec filefrag -v -b1024 {} + ;; esac
    done 2>/dev/null | awk -F : '$1 ~ /^ *[0-9]+$/ && $NF ~ /shared/ { shared += $4 } END { printf " %.0f", shared }'
}

while [ $# -gt 0 ]; do
    size=$({ printf '%s\n' "$1" && data_parts "$1"; } | tr '\n' '\0' | du -skc --files0-from=- 2>/dev/null | tail -n 1 | cut -f 1)
    created=$(stat -c %W "$1" 2>/dev/null || :)
    case $created in [1-9]*) ;; *) created=$(stat -c %Y "$1" 2>/dev/null || echo 0) ;; esac
    printf '%s %s %s%s\n' "$(copy_state "$1" "$2")" "${size:-0}" "$created" "$(shared_size "$1")"
    shift 2
done
