# shellcheck shell=sh

# COPY: whether a server or a restore is working in it.
copy_is_in_use() (
    real=$(readlink -m "$1")
    for process in /proc/[0-9]*; do
        { read -r name <"$process/comm"; } 2>/dev/null || continue
        case $name in postgres | postmaster | pg_* | pgbackrest | cp | python*) ;; *) continue ;; esac
        if [ "$(readlink "$process/cwd")" = "$real" ] || grep -qsaF -e "$1" "$process/cmdline"; then exit 0; fi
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
