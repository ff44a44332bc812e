# shellcheck shell=sh
# Prints "yes" if apt has the package list of every configured source. A new Ubuntu instance has only some of them.
# apt does not download a list that the Release file omits or shows to be empty.
has_all_package_lists() {
    # shellcheck disable=SC2016 # apt's own fields
    targets=$(apt-get indextargets --no-release-info --format '$(FILENAME) $(METAKEY)' 'Created-By: Packages') || return
    while read -r list key; do
        case $key in */binary-all/*) continue ;; esac
        set -- "$list"*
        [ -n "$list" ] && [ -e "$1" ] && continue
        set -- "${list%"$(printf %s "$key" | tr / _)"}"*Release
        [ -e "$1" ] || return 0
        awk -v key="$key" '$3 == key && $2 > 0 { exit 1 }' "$1" || return 0
    done <<TARGETS
$targets
TARGETS
    echo yes
}
