# shellcheck shell=sh
# shellcheck disable=SC2015 # in "A && B || C", C is meant to run if either test fails
# [PATH OWNER MODE SIZE CHECK]…: replaces each file atomically with the next SIZE bytes of stdin, if the command CHECK accepts them.
# The script that includes this one defines keep_original and record_written.
#
# head reads exactly its bytes from a pipe, so that the files can follow one another without a frame.
umask 077
while [ $# -gt 0 ]; do
    path=$1 owner=$2 mode=$3 size=$4 check=$5
    shift 5
    parent=${path%/*}/
    # Each level of it: not every "install -d" gives the mode to more than the last one.
    [ -d "$parent" ] || (umask 022 && mkdir -p -- "$parent")
    head -c "$size" >"$path.howdah-new"
    if [ "$(stat -c %s -- "$path.howdah-new")" != "$size" ]; then
        rm -f -- "$path.howdah-new"
        echo "$path: the transfer was interrupted" >&2
        exit 1
    fi
    chown -- "$owner" "$path.howdah-new"
    chmod -- "$mode" "$path.howdah-new"
    if [ -n "$check" ] && ! $check "$path.howdah-new" </dev/null >&2; then
        rm -f -- "$path.howdah-new"
        echo "$path was not changed: $check rejected the new content" >&2
        exit 1
    fi
    keep_original "$path"
    record_written "$path" "$path.howdah-new"
    sync -- "$path.howdah-new"
    mv -f -- "$path.howdah-new" "$path"
    [ $# -gt 0 ] && [ "${1%/*}/" = "$parent" ] || sync -- "$parent"
done
