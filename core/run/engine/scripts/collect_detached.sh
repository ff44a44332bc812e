# shellcheck shell=sh
# Removes the unit and the files of a command that has finished.
. core/run/engine/scripts/detached_unit.sh
look
case $state:$about in
    ended:*"$nonce]") forget ;;
esac
