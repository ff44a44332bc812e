# shellcheck shell=sh
# NAME…: stops these transient units, which undoes their changes.
for name; do
    ! systemctl -q is-active "$name.timer" || systemctl stop "$name.timer"
    [ "$(systemctl show -p ActiveState --value "$name.service")" = inactive ] || systemctl stop "$name.service" || true
    # systemctl does not report an undo that failed.
    [ ! -e "/run/$name.sh" ] || sh -eu "/run/$name.sh" undo
done
