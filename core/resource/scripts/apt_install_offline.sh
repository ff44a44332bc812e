# shellcheck shell=sh
# DIRECTORY PACKAGE…: installs the packages from the directory only.
#
# A directory of packages has no index, and what sources the host has cannot be reached. Their lists stay.
. core/resource/scripts/apt.sh
directory=$1
shift
(
    cd "$directory" || exit
    find . -name '*.deb' | while IFS= read -r file; do
        dpkg-deb -f "$file"
        printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum "$file" | cut -d ' ' -f 1)"
    done >Packages
    echo "deb [trusted=yes] file:$directory ./" >sources.list
)
sources="-o Dir::Etc::SourceList=$directory/sources.list -o Dir::Etc::SourceParts=/dev/null"
. core/resource/scripts/apt_install.sh
