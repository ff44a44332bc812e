# shellcheck shell=sh
# A hold is a drop-in that makes systemd skip every start of a unit while MARKER exists: at boot, by a package, and by hand.

hold_name() { printf 'howdah-out-of-service-%s.conf' "$(basename -- "${1%/*}")"; }

# MARKER UNIT…
add_holds() {
    marker=$1
    shift
    umask 022
    for unit; do
        mkdir -p -- "/etc/systemd/system/$unit.d"
        printf '# Removed by howdahctl return.\n[Unit]\nConditionPathExists=!%s\n' "$marker" >"/etc/systemd/system/$unit.d/$(hold_name "$marker")"
    done
    : >"$marker"
    sync -f /etc "$marker"
    systemctl daemon-reload
}

# MARKER
remove_holds() {
    rm -f -- "$1"
    for hold in /etc/systemd/system/*.service.d/"$(hold_name "$1")"; do
        rm -f -- "$hold"
        rmdir -- "${hold%/*}" 2>/dev/null || :
    done
    sync -f /etc /var/lib
    systemctl daemon-reload
}
