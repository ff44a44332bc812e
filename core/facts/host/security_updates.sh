# shellcheck shell=sh
# PACKAGE…: names or patterns. Prints, on one line, those that are installed and have a security update in the package lists that the host has,
# and "?" if dnf has not answered in time, or a list could not be read.
# PGDG marks none, so each of its minor releases of PostgreSQL counts: nearly all of them fix a vulnerability.
security_updates() {
    if command -v dpkg-query >/dev/null; then apt_security_updates "$@"; else dnf_security_updates "$@"; fi 2>/dev/null | sort -u | paste -sd ' '
}

# Reads the lists directly: apt would take a second to load all of them.
apt_security_updates() {
    {
        # shellcheck disable=SC2016 # dpkg-query's own fields
        dpkg-query -W -f 'Installed: ${db:Status-Status} ${Package} ${Version}\n' "$@"
        for package_list in /var/lib/apt/lists/*-security_*_Packages* /var/lib/apt/lists/*-pgdg_main_*_Packages*; do
            [ -f "$package_list" ] || continue
            echo "List: $package_list"
            { /usr/lib/apt/apt-helper cat-file "$package_list" || printf '\nUnread: \n'; } | grep -E '^(Package|Version|Unread): '
        done
    } | awk '
        $1 == "Installed:" && $2 == "installed" { installed[$3] = $4 }
        $1 == "List:" { is_pgdg = $2 ~ /-pgdg_main_/ }
        $1 == "Unread:" { print "?", 0, 1 }
        $1 == "Package:" { name = $2 }
        $1 == "Version:" && name in installed && $2 != installed[name] && (!is_pgdg || name ~ /^postgresql-[0-9]+$/) {
            if (is_pgdg) sub(/-.*/, "", $2)
            print name, installed[name], $2
        }' | while read -r package installed offered; do
        ! dpkg --compare-versions "$offered" gt "$installed" || echo "$package"
    done
}

check_update() {
    timeout -k 1 "${update_seconds:-5}" dnf -q -C check-update "$@"
    case $? in 124 | 137) echo '?.noarch 0-0 none' ;; esac
}

dnf_security_updates() {
    {
        check_update --security "$@" &
        case $* in *-server*) check_update 'postgresql[0-9]*-server' ;; esac
        wait
    } | sed -n 's/^\([^ ]*\)\.[a-z0-9_]*  *[^ ]*-[^ ]*  *[^ ]* *$/\1/p'
}
