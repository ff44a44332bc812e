# shellcheck shell=sh
# Functions for root, which are also part of templates/give-back:
#   restore_original PATH    restores the original of PATH, which must exist
#   restore_originals PATH…  restores all originals except those named
#
# Howdah's version is kept in turn: it may hold the passphrase of the cluster's backups. A start.conf belongs to a server that must not take the port.
. core/resource/scripts/originals.sh
restore_original() {
    target=$1
    if is_as_written "$target" || has_header "$target"; then
        copy_to_originals "$target" "$originals$target.howdah"
    elif [ -e "$target" ] || [ -L "$target" ] || [ ! -d "${target%/*}/" ]; then
        echo "$target was changed after Howdah wrote it and is left as it is; the original is $originals$target"
        return
    fi
    cp -aT --remove-destination -- "$originals$target" "$target.howdah-new"
    [ -L "$target.howdah-new" ] || sync -- "$target.howdah-new"
    mv -fT -- "$target.howdah-new" "$target"
    sync -- "${target%/*}/"
    rm -- "$originals$target"
    echo "restored the original $target"
}
restore_originals() {
    [ -e "$originals.pending" ] || return 0
    copies=$(find "$originals" ! -type d ! -name '*.~*~' ! -name '*.howdah' ! -name '*.partial' ! -name start.conf -printf '/%P\n')
    while IFS= read -r target; do
        if [ -z "$target" ] || printf '%s\n' "$@" | grep -qxF -- "$target"; then continue; fi
        restore_original "$target"
    done <<COPIES
$copies
COPIES
    rm -- "$originals.pending"
}
