#include "core/resource/originals.h"

namespace howdah::originals {

namespace {

// "written" holds a checksum of each path and content that Howdah has written. A file with Howdah's header and an unknown checksum was edited, or
// was written by a release without this record: it is kept, but not as an original. No copy replaces a different one: mv numbers the older.
constexpr auto keepText = R"sh(originals=/var/lib/howdah/originals written=/var/lib/howdah/written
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
)sh";

// Howdah's version is kept in turn: it may hold the passphrase of the cluster's backups. A start.conf belongs to a server that must not take the port.
constexpr auto restoreText = R"sh(restore_originals() {
    [ -e "$originals.pending" ] || return 0
    copies=$(find "$originals" ! -type d ! -name '*.~*~' ! -name '*.howdah' ! -name '*.partial' ! -name start.conf -printf '/%P\n')
    while IFS= read -r target; do
        if [ -z "$target" ] || printf '%s\n' "$@" | grep -qxF -- "$target"; then continue; fi
        if is_as_written "$target" || has_header "$target"; then
            copy_to_originals "$target" "$originals$target.howdah"
        elif [ -e "$target" ] || [ -L "$target" ] || [ ! -d "${target%/*}/" ]; then
            echo "$target was changed after Howdah wrote it and is left as it is; the original is $originals$target"
            continue
        fi
        cp -aT --remove-destination -- "$originals$target" "$target.howdah-new"
        [ -L "$target.howdah-new" ] || sync -- "$target.howdah-new"
        mv -fT -- "$target.howdah-new" "$target"
        sync -- "${target%/*}/"
        rm -- "$originals$target"
        echo "restored the original $target"
    done <<COPIES
$copies
COPIES
    rm -- "$originals.pending"
}
)sh";

} // namespace

bool hasHeader(const FileFact &file)
{
    return file.content && file.content->reveal().split('\n').mid(0, 5).join('\n').contains("Written by Howdah");
}

bool isExpected(const QString &path, const FileFact &found)
{
    return found.kind != FileKind::Absent && !hasHeader(found) && !path.startsWith(QLatin1String("/etc/howdah/"));
}

QString keepFunctions()
{
    return QString::fromLatin1(keepText);
}

QString restoreFunctions()
{
    return keepFunctions() + QString::fromLatin1(restoreText);
}

} // namespace howdah::originals
