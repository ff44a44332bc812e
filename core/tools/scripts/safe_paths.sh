# shellcheck shell=sh
# How root changes a path in which postgres can replace a name with a link at any moment; see core/tools/README.md. Each function enters the
# directory first, checks it there, and then uses only relative names.

# PATH [create]: a link in a directory that root does not own is followed only to a directory of the same owner.
enter_directory() {
    cd / || exit
    rest=${1#/}/
    while [ -n "$rest" ]; do
        name=${rest%%/*} rest=${rest#*/}
        [ -n "$name" ] || continue
        expected=${PWD%/}/$name owner=$(stat -c %u .)
        [ -z "${2-}" ] || [ -e "./$name" ] || [ -L "./$name" ] || mkdir "./$name" || [ -d "./$name" ]
        cd -P "./$name" || exit
        if [ "$PWD" != "$expected" ] && [ "$owner" != 0 ] && [ "$owner" != "$(stat -c %u .)" ]; then
            echo "cannot use $1: $expected is a link to $PWD, which has another owner; use that path in the project instead" >&2
            exit 1
        fi
    done
}

# PATH: enters the directory that contains PATH, and fails unless postgres owns one of the two. For paths that postgres has chosen.
enter_parent() {
    cd -P -- "${1%/*}/" || exit
    [ "$(id -u)" != 0 ] || [ "$(stat -c %U .)" = postgres ] || [ "$(stat -L -c %U "./${1##*/}")" = postgres ] ||
        { echo "howdah-error data-part $1 (owner)" >&2 && exit 1; }
}

# FROM TO: renames a directory of postgres within its parent.
rename_in_parent() (enter_parent "$1" && mv -T "./${1##*/}" "./${2##*/}")

# FROM TO: renames a directory to another parent on the same filesystem.
rename_between_parents() (
    enter_directory "${1%/*}"
    exec 9<.
    enter_directory "${2%/*}"
    mv -T "/proc/self/fd/9/${1##*/}" "./${2##*/}"
)
