# shellcheck shell=sh
# COPY UNIT [COPY UNIT…]: prints one line for each copy: its state, its KiB with those of its parts, and when it was created.
. core/tools/scripts/data_layout.sh
. core/workflow/copies/copy_state.sh
while [ $# -gt 0 ]; do
    size=$({ printf '%s\n' "$1" && data_parts "$1"; } | tr '\n' '\0' | du -skc --files0-from=- 2>/dev/null | tail -n 1 | cut -f 1)
    created=$(stat -c %W "$1" 2>/dev/null || :)
    case $created in [1-9]*) ;; *) created=$(stat -c %Y "$1" 2>/dev/null || echo 0) ;; esac
    printf '%s %s %s\n' "$(copy_state "$1" "$2")" "${size:-0}" "$created"
    shift 2
done
