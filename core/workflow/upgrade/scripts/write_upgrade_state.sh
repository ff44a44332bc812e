# shellcheck shell=sh
# FILE [TEXT]: replaces the file durably. Without TEXT, removes it.
mkdir -p "${1%/*}"
if [ $# -gt 1 ]; then
    printf '%s\n' "$2" >"$1.new"
    sync "$1.new"
    mv -fT "$1.new" "$1"
else
    rm -f "$1"
fi
sync "${1%/*}"
