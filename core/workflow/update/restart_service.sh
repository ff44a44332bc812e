# shellcheck shell=sh
# VERB UNIT MARKER: restarts or reloads the unit if it is inactive or MARKER exists. A reboot removes MARKER.
if [ -e "$3" ] || ! systemctl -q is-active "$2"; then systemctl "$1" "$2"; fi
