# shellcheck shell=sh

# COPY: whether a server or a restore is working in it.
copy_is_in_use() (
    for found in $(find /proc/[0-9]*/cwd -maxdepth 0 -lname "$(readlink -m "$1")" 2>/dev/null || :) $(grep -lsaF -e "$1" /proc/[0-9]*/cmdline || :); do
        { read -r name <"${found%/*}/comm"; } 2>/dev/null || continue
        case $name in postgres | postmaster | pg_* | pgbackrest | cp | python*) exit 0 ;; esac
    done
    exit 1
)

# COPY UNIT: prints "open", "in-use", "incomplete" or "closed".
copy_state() {
    if systemctl -q is-active "$2"; then
        echo open
    elif copy_is_in_use "$1"; then
        echo in-use
    elif [ ! -f "$1/global/pg_control" ] || [ -e "$1/backup_label" ] || { [ -e "$1/recovery.signal" ] && [ ! -e "$1/standby.signal" ]; }; then
        echo incomplete
    else
        echo closed
    fi
}
