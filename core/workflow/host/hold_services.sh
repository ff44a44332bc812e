# shellcheck shell=sh
# MARKER UNIT…: keeps the units from starting.
. core/workflow/host/service_holds.sh
add_holds "$@"
