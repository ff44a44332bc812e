# shellcheck shell=sh
# UNIT…: disables and stops the units.
. core/workflow/removal/stop_units.sh
stop_units "$@"
