# shellcheck shell=sh
# Functions for root (see originals.h):
#   keep_original PATH       copies PATH, unless it is exactly as Howdah wrote it
#   record_written PATH NEW  records that Howdah is about to rename NEW to PATH
#
# "written" holds a checksum of each path and content that Howdah has written. A file with Howdah's header and an unknown checksum was edited, or
# was written by a release without this record: it is kept, but not as an original. No copy replaces a different one: mv numbers the older.
originals=/var/lib/howdah/originals written=/var/lib/howdah/written
is_private() { case $1 in /etc/howdah/* | /run/howdah/*) ;; *) return 1 ;; esac; }
checksum() { { printf '%s\n' "$1" && cat -- "$2"; } | sha256sum; }
is_plain() { [ -f "$1" ] && [ ! -L "$1" ]; }
is_as_written() { is_plain "$1" && grep -qsxF -- "$(checksum "$1" "$1")" "$written"; }
has_header() { is_plain "$1" && head -n 5 -- "$1" | grep -q 'Written by Howdah'; }
make_originals() { [ -d "$originals" ] || { (umask 022 && mkdir -p -- "${originals%/*}") && install -d -m 0700 -- "$originals"; }; }
copy_to_originals() {
    if is_plain "$1" && is_plain "$2" && [ "$(stat -c %u:%g:%a -- "$1")$(sha256sum <"$1")" = "$(stat -c %u:%g:%a -- "$2")$(sha256sum <"$2")" ]; then return; fi
    make_originals
    mkdir -p -- "${2%/*}"
    cp -aT --remove-destination -- "$1" "$2.partial"
    [ -L "$2.partial" ] || sync -- "$2.partial"
    mv -T --backup=numbered -- "$2.partial" "$2"
    level=${2%/*}
    while [ "${#level}" -ge "${#originals}" ]; do
        sync -- "$level"
        level=${level%/*}
    done
    sync -- "$level" "${level%/*}/"
}
keep_original() {
    if is_private "$1" || { [ ! -e "$1" ] && [ ! -L "$1" ]; } || is_as_written "$1"; then return; fi
    if has_header "$1"; then
        copy_to_originals "$1" "$originals$1.howdah"
    else
        make_originals
        touch -- "$originals.pending"
        copy_to_originals "$1" "$originals$1"
    fi
}
record_written() {
    if is_private "$1"; then return; fi
    make_originals
    (umask 077 && checksum "$1" "$2" >>"$written")
    sync -- "$written"
}
